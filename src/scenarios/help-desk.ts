import type { ExchangeVirtualServer, World } from '#domain';
import {
  areUsersPromptedForPassword,
  countAffectedEvsUsers,
  countEmptyMailboxes,
  isMailAwaitingDirectoryLookup,
  isProtocolAvailable,
  listUsersWithoutAddress,
  mailServiceState,
  rows,
  sameName,
} from '#domain/selectors';
import { minutes } from '#kernel';

export const complaints = [
  'noMailbox',
  'mailGone',
  'passwordPrompt',
  'noNewMail',
  'newColleague',
  'slow',
  'disconnects',
  'serverNotFound',
  'noWebSite',
] as const;

type Complaint = (typeof complaints)[number];

/** The time that users take to call the help desk about a problem [SIM]. */
const REPORT_DELAY_MS = minutes(3);

const isNoticed = (complaint: Complaint) => (_world: World, evs: ExchangeVirtualServer) =>
  evs.complaints?.some((one) => one === complaint) === true;

const symptoms: Readonly<Record<Complaint, (world: World, evs: ExchangeVirtualServer) => boolean>> = {
  noMailbox: (world, evs) => countAffectedEvsUsers(world, evs.id) > 0,
  mailGone: (_world, evs) => countEmptyMailboxes(evs) > 0,
  passwordPrompt: (world, evs) =>
    areUsersPromptedForPassword(world, evs) || evs.complaints?.includes('repeatedLogon') === true,
  noNewMail: (world, evs) =>
    mailServiceState(world, evs.id) === 'up' &&
    (isMailAwaitingDirectoryLookup(evs) ||
      !isProtocolAvailable(world, evs.id, 'Microsoft Exchange SMTP Server Instance')),
  slow: isNoticed('slow'),
  disconnects: isNoticed('disconnects'),
  serverNotFound: isNoticed('serverNotFound'),
  noWebSite: isNoticed('noWebSite'),
  newColleague: (world, evs) => listUsersWithoutAddress(world, evs.id).length > 0,
};

interface Problem {
  readonly complaint: string;
  readonly evs: string;
  readonly reportedAtMs: number;
}

/** Tracks the problems that users notice, and reports each one from a few minutes after it begins. */
export class HelpDesk {
  #problems: readonly Problem[] = [];
  #observed: World | undefined;

  /** Problems that already exist in `initial` began long ago, so they have been reported. */
  constructor(initial: World) {
    this.observe(initial, 0);
  }

  /** Continues from the problems that another help desk knows. */
  takeOver(other: HelpDesk): void {
    [this.#problems, this.#observed] = [other.#problems, other.#observed];
  }

  /** Returns the time of the next report, or infinity if none is pending. */
  nextReportAfter(nowMs: number): number {
    return Math.min(...this.#problems.map(({ reportedAtMs }) => reportedAtMs).filter((at) => at > nowMs));
  }

  /** Records the problems that have begun or ended. Call it whenever the world may have changed. */
  observe(world: World, delayMs: number = REPORT_DELAY_MS): void {
    const before = this.#observed;
    if (
      before?.events === world.events &&
      before.entities === world.entities &&
      before.ledger === world.ledger
    )
      return;
    this.#observed = world;
    this.#problems = rows(world, 'evs').flatMap((server) =>
      Object.entries(symptoms)
        .filter(([, applies]) => applies(world, server))
        .map(
          ([complaint]) =>
            this.#problems.find((known) => known.complaint === complaint && known.evs === server.name) ?? {
              complaint,
              evs: server.name,
              reportedAtMs: world.now + delayMs,
            },
        ),
    );
  }

  /** Whether users are reporting a problem with the named EVS, or with any EVS. */
  hasReport(world: World, complaint: Complaint, evs: string | undefined): boolean {
    this.observe(world);
    return this.#problems.some(
      (problem) =>
        problem.complaint === complaint &&
        sameName(problem.evs, evs ?? problem.evs) &&
        problem.reportedAtMs <= world.now,
    );
  }
}
