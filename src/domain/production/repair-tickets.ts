import type { QueuedEvent } from '#kernel';
import { DAY_MS } from '#kernel';
import type { Tx } from '../core/tx.ts';
import type { World } from '../core/world.ts';
import { findPart } from '../repair/slots.ts';
import { type IncidentStatus, listYearIncidents } from './incident-status.ts';
import type { YearPlan } from './world.ts';
import { getYear } from './year-state.ts';

/** The time after which the daily inspection has found a hardware fault, including one that raises no alert. */
export const INSPECTION_MS = DAY_MS;
/** The default number of days within which the contract requires a hardware fault to be repaired [SIM]. */
export const REPAIR_DAYS = 30;

export const getRepairDays = ({ repairDays = REPAIR_DAYS }: YearPlan): number => repairDays;

/** A hardware fault as the inspection reports it. It names the device, but not the part. */
export interface RepairTicket {
  readonly id: string;
  readonly device: string;
  readonly dueAt: number;
  /** Whether a drive has only warned of its failure, which comes before `dueAt`. */
  readonly isPredicted: boolean;
}

function toTicket(world: World, { id, faultKind, hit, at }: IncidentStatus): RepairTicket {
  const device = world.entities.device[findPart(world, hit)?.device ?? 'dev:']?.name ?? hit;
  return {
    id,
    device,
    dueAt: at + getRepairDays(getYear(world).rules) * DAY_MS,
    isPredicted: faultKind === 'predictive',
  };
}

export const listRepairTickets = (world: World): readonly RepairTicket[] =>
  listYearIncidents(world)
    .filter(({ source, isOpen, at }) => source === 'hardware' && isOpen && at + INSPECTION_MS <= world.now)
    .map((incident) => toTicket(world, incident));

export function announceRepairTicket(tx: Tx, { id }: QueuedEvent): void {
  const ticket = listRepairTickets(tx.world).find((one) => one.id === id);
  if (ticket !== undefined) tx.emit('year.ticketOpened', ticket.id, { device: ticket.device }, 'warning');
}

/** Whether a hardware fault lasted, or has lasted, longer than the contract allows. */
export function isRepairLate(world: World, incident: IncidentStatus): boolean {
  const endedAt = incident.isOpen ? world.now : (incident.repairedAt ?? incident.at);
  return (
    incident.source === 'hardware' && !incident.isSuperseded && endedAt > toTicket(world, incident).dueAt
  );
}
