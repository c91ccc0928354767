import { teamRoutes, type VisitResponse } from '#api';
import {
  getAttemptNumber,
  getTeamDisconnectReason,
  type SavedDeskState,
  type TeamEventRequest,
} from '#classroom';
import { simVersion } from '#domain';
import { err, ok } from '#kernel';
import { findStartCommand, isAnswerKnown } from '#session';
import type { GameSetup } from '../../../game/game-setup.ts';
import { getLabOptions, getRestartKind, isGradedLab } from '../../../game/lab-rules.ts';
import { pausedPacer } from '../../../game/paused-pacer.ts';
import type { Connectable, RunRequest } from '../../../game/run-request.ts';
import { apiRequest } from '../../../platform/api/api-request.ts';
import { navigate } from '../../../platform/routes/use-route.ts';
import type { KeyValueStore } from '../../../platform/store/key-value-store.ts';
import { createDeskLink } from '../desk-link.ts';
import type { FoundSeat } from '../find-seat.ts';
import { createInstructorChannel } from '../instructor-channel.ts';
import { InstructorControlledPacer } from '../instructor-controlled-pacer.ts';
import { type RestoredRun, restoreLatestRun } from '../restore-seat-run.ts';
import { discardSeatFiles, keepSeatFiles } from '../seat-files.ts';
import { createSeatDetails, DEBRIEF_PAGE, isUnstarted, type SeatDetails } from '../seat-request.ts';
import { reportPauses } from './team-clock.tsx';
import { TeamLink } from './team-link.ts';
import { createUnsentUpdater, listUnsent, readTeamSeat, updateTeamSeat } from './team-storage.ts';

/** Opens a team's lab from the server's copy of the run, which is the only one that all members share. */
export function createTeamRequest(pin: string): RunRequest<FoundSeat, { readonly details: SeatDetails }> {
  /** The state with which the host begins the next attempt. */
  let restarted: SavedDeskState | undefined;
  const onRestart = (state: SavedDeskState | undefined) => {
    restarted = state;
  };
  let knownTeam: string | undefined;
  return {
    mode: 'team',
    key: pin,
    async restore({ services: { storage }, signal }) {
      const stored = await readTeamSeat(storage, pin);
      if (stored === null) return err({ kind: 'join' } as const);
      const { token } = stored;
      signal.throwIfAborted();
      const reply = await apiRequest(teamRoutes.beginVisit({ body: { simVersion } }), { token });
      if (!reply.ok) return err(toRefusal(reply.error.code));
      const { seat, visit } = reply.value;
      const hasMoved = (knownTeam ?? visit.teamId) !== visit.teamId;
      const run = await restoreLatestRun(
        { ...stored, ...(visit.deskToken !== null && !hasMoved && restarted) },
        reply.value,
      );
      if (run === null) return err({ kind: 'noServer' } as const);
      signal.throwIfAborted();
      restarted = undefined;
      knownTeam = visit.teamId;
      // The member can be in the debrief of their earlier team.
      if (hasMoved) navigate({ screen: 'class', pin }, 'replace');
      await updateTeamSeat(storage, pin, (latest) => ({ ...latest, seat }));
      const isRunning = run.session.frame().world.goal.outcome === 'running';
      const needsBriefing =
        isRunning && (stored.seat === null || hasMoved || isUnstarted(run.session, false));
      const context = { storage, pin, token, needsBriefing, onRestart, unsent: listUnsent(stored) };
      return ok(await createSetup(context, reply.value, run));
    },
  };
}

function toRefusal(code: string): FoundSeat {
  const why = getTeamDisconnectReason(code);
  return why === undefined ? { kind: 'noServer' } : { kind: 'over', why };
}

interface SetupContext extends Pick<SeatDetails, 'token' | 'needsBriefing'> {
  readonly storage: KeyValueStore;
  readonly pin: string;
  readonly unsent: readonly TeamEventRequest[];
  onRestart(state: SavedDeskState | undefined): void;
}

async function createSetup(
  { storage, pin, token, needsBriefing, unsent, onRestart }: SetupContext,
  { seat, visit, notice }: VisitResponse,
  { session, memory }: RestoredRun,
): Promise<GameSetup<'team'> & Connectable<FoundSeat> & { readonly details: SeatDetails }> {
  const { onYourOwn, realTime, fixedSeed: _, ...aids } = getLabOptions(seat.settings);
  const access = { token, unsent, updateUnsent: createUnsentUpdater(storage, pin) };
  const team = new TeamLink(session, getAttemptNumber(memory, session), visit, access);
  await keepSeatFiles(storage, seat, token, session);
  const isGraded = isGradedLab(seat.settings);
  const start = findStartCommand(session, { onYourOwn, realTime }, isGraded);
  if (team.isHost && start !== null) team.submit(start);
  const host = visit.deskToken === null ? null : createDeskLink(session, memory, visit.deskToken);
  const relayed = createInstructorChannel(session, [], () => {});
  const channel = host?.channel ?? relayed;
  const hasSeenAnswer = memory.hasSeenAnswer === true || isAnswerKnown(session.level, memory.seenAnswers);
  return {
    session,
    home: { screen: 'class', pin },
    exit: { screen: 'class', pin, path: [DEBRIEF_PAGE] },
    limits: { ...aids, restart: host !== null },
    grading: isGraded ? { hasSeenAnswer } : null,
    // A teammate can still have time, so a graded run keeps its cause secret until it ends.
    isReview: !isGraded && notice !== undefined,
    createPacer: (pacerHost) =>
      host ? new InstructorControlledPacer(host.desk, pacerHost, false) : pausedPacer,
    submit: (command) => team.submit(command),
    listSecrets: () => ({
      names: [seat, ...team.members.get()].map(({ name }) => name),
      tokens: [pin, token],
    }),
    discard() {
      onRestart(host?.desk.getRestartState(getRestartKind(seat.settings, session)));
      return discardSeatFiles(storage, seat);
    },
    connect: createConnector(team, host, relayed),
    details: await createSeatDetails(storage, pin, memory, {
      seat,
      token,
      needsBriefing,
      team,
      syncState: (host ?? team).syncState,
      instructorChannel: { ...channel, raiseHand: (isRaised) => void team.send({ kind: 'hand', isRaised }) },
    }),
  };
}

/** Returns the function that connects a game to the team and, on the host, to the desk. */
function createConnector(
  team: TeamLink,
  host: ReturnType<typeof createDeskLink> | null,
  relayed: ReturnType<typeof createInstructorChannel>,
): NonNullable<Connectable<FoundSeat>['connect']> {
  const channel = host?.channel ?? relayed;
  return (game, { reopen, end }) => {
    // The desk is disconnected when another member takes over.
    const stopHosting = host?.connect(game, reopen);
    const stopReporting = host && reportPauses(game.pacer, host.desk);
    const stopFollowing = team.connect(game, {
      onUpdate({ events, orders }) {
        host?.desk.noteTeamEvents(events);
        // Only the host can give the instructor control.
        relayed.take(orders.filter(({ lend, lowerHand }) => lend === undefined && !lowerHand));
      },
      onHand: channel.raiseHand,
      onOutdated: reopen,
      onMoved: reopen,
      onEnded: (why) => end({ kind: 'over', why }),
    });
    // The host passes on that the instructor has lowered the hand, so that it stays down after a takeover.
    const stopRelaying = host?.channel.isHandRaised.subscribe(() => {
      if (!channel.isHandRaised.get()) void team.send({ kind: 'hand', isRaised: false });
    });
    return () => {
      stopRelaying?.();
      stopFollowing();
      stopReporting?.();
      stopHosting?.();
    };
  };
}
