import {
  Desk,
  DeskConnection,
  type DeskSyncState,
  type DisconnectReason,
  type SavedDeskState,
} from '#classroom';
import { getLevelActivity, hasSeenAnswerHint, type Session } from '#session';
import type { Game } from '../../game/game.ts';
import { browserSocketHost } from '../../platform/api/browser-socket-host.ts';
import { createStore, type ReadableStore } from '../../platform/store/external-store.ts';
import { createInstructorChannel, type InstructorChannel } from './instructor-channel.ts';

/** A desk, and the means to keep it synchronized with the class server. */
export interface DeskLink {
  readonly desk: Desk;
  readonly channel: InstructorChannel;
  readonly syncState: ReadableStore<DeskSyncState>;
  /** Connects the desk's game to the server. Returns a function that disconnects it. */
  connect(game: Game, onEnded: (why: DisconnectReason) => void): () => void;
}

export function createDeskLink(session: Session, saved: SavedDeskState, token: string): DeskLink {
  let connected: { readonly game: Game; readonly connection: DeskConnection } | null = null;
  const desk = new Desk(
    session,
    saved,
    (commands) => {
      channel.take(commands);
      void connected?.game.flush();
    },
    () => Date.now(),
  );
  const channel = createInstructorChannel(session, saved.orders, (status) => {
    Object.assign(desk, status);
    connected?.connection.sync();
  });
  const syncState = createStore<DeskSyncState>({ isUp: false, waitsSince: null });
  revokeControlWhenOffline(syncState, channel);
  return {
    desk,
    channel,
    syncState,
    connect(game, onEnded) {
      const connection = new DeskConnection(desk, token, browserSocketHost, {
        onState: syncState.set,
        onEnded,
      });
      connected = { game, connection };
      return syncOnChange(game, desk, connection);
    },
  };
}

/** Takes back control on a lost connection, because a restarted server has forgotten the instructor's lease. */
function revokeControlWhenOffline(state: ReadableStore<DeskSyncState>, channel: InstructorChannel): void {
  state.subscribe(() => {
    if (!state.get().isUp && (channel.isLent.get() || channel.isWanted.get())) channel.lend(false);
  });
}

/**
 * Syncs immediately after each command, at each objective and at the end of the run, and keeps the hints and the
 * open screen current. Returns a function that unsubscribes and closes the connection.
 */
function syncOnChange(game: Game, desk: Desk, connection: DeskConnection): () => void {
  const { session, director, view, grading } = game;
  const countHints = () => {
    desk.hints = Object.values(director.shown()).reduce((sum, stages) => sum + stages, 0);
    if (grading !== null && hasSeenAnswerHint(session.level, director.shown())) desk.markAnswerSeen();
  };
  const reportView = () => {
    desk.view = view.get();
    // The interim debrief of a closed lab names the cause, and the instructor may yet grant more time.
    const isRunning = session.frame().world.goal.outcome === 'running';
    if (grading !== null && isRunning && desk.view.kind === 'debrief') desk.markAnswerSeen();
  };
  const recordDebrief = () => {
    const hasEnded = session.frame().world.goal.outcome !== 'running';
    if (grading !== null && hasEnded && getLevelActivity(session.level).hasDiagnosis)
      desk.markCauseExplained();
  };
  countHints();
  reportView();
  recordDebrief();
  let logged = session.log().length;
  const stops = [
    director.subscribe(countHints),
    view.subscribe(reportView),
    session.subscribe(({ world, events }) => {
      recordDebrief();
      const { length } = session.log();
      const hasProgressed =
        world.goal.outcome !== 'running' || events.some(({ type }) => type === 'objective.met');
      if (length !== logged || hasProgressed) connection.sync();
      logged = length;
    }),
  ];
  return () => {
    for (const stop of stops) stop();
    connection.close();
  };
}
