import { type DeskOverview, type GradebookRow, getCutoff, REPORT_GRACE_MS } from '#classroom';
import { type AnyClass, isLabSeat, type Lab, type SeatIn } from '../classes/class-kinds.ts';
import { findCourseOf } from '../history/history-store.ts';
import type { ServerServices } from '../services.ts';
import { listActivitySeats } from './activity-seats.ts';
import { buildGradebook, readLabResult } from './gradebook.ts';

/**
 * Returns the time in ms that a trainee has left for their report, or undefined outside a grace period.
 *
 * @param cutoff the trainee's own cutoff
 */
export async function getReportTimeLeft(
  services: ServerServices,
  seat: SeatIn<Lab>,
  cutoff: number | undefined,
): Promise<number | undefined> {
  const now = services.exams.now();
  if (cutoff === undefined || now < cutoff || now > cutoff + REPORT_GRACE_MS) return undefined;
  const dueAt = (await readLabResult(services, seat)).cell?.reportDueAt;
  return dueAt === undefined ? undefined : dueAt - now;
}

/** Marks the desks whose report is due. `rows` are those of a gradebook that has only their lab. */
export function withDueReports(
  desks: readonly DeskOverview[],
  rows: readonly GradebookRow[],
): readonly DeskOverview[] {
  const due = new Set(
    rows.flatMap(({ cells: [cell] }) => (cell?.reportDueAt === undefined ? [] : cell.seat)),
  );
  return desks.map((desk) => (due.has(desk.id) ? { ...desk, isReportDue: true } : desk));
}

/** Like `withDueReports`, but builds the gradebook only if a report can be due. Dashboards poll often. */
export async function markDueReports(
  services: ServerServices,
  lab: AnyClass,
  desks: readonly DeskOverview[],
): Promise<readonly DeskOverview[]> {
  if (lab.kind !== 'lab' || !desks.some(({ row }) => row?.isWrappingUp || row?.isHandingOver)) return desks;
  const cutoff = getCutoff(lab.grading ?? {});
  if (cutoff === undefined || services.exams.now() < cutoff) return desks;
  const course = await findCourseOf(services.store, lab);
  return withDueReports(desks, (await buildGradebook(services, course ?? lab, [lab])).rows);
}

/** Whether one of a trainee's labs has just closed and is waiting for their report. */
export async function isReportDue(services: ServerServices, trainee: string): Promise<boolean> {
  const { store } = services;
  for (const link of await listActivitySeats(store.db, 'trainee', trainee)) {
    const seat = await store.seatBy('id', link.seat);
    if (!isLabSeat(seat)) continue;
    if ((await getReportTimeLeft(services, seat, getCutoff(seat.class.grading ?? {}))) !== undefined)
      return true;
  }
  return false;
}
