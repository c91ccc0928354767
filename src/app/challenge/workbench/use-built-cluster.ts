import { useEffect, useMemo, useRef, useState } from 'react';
import { designLimits, getChallengeState, readDesign } from '#domain';
import { t } from '#i18n';
import { err, hashOf, ok, type Result } from '#kernel';
import {
  buildDesign,
  createSession,
  DESIGN_SEED,
  type DesignProblem,
  isConsoleChange,
  type Session,
} from '#session';
import type { Game } from '../../game/game.ts';
import { editRun, startRunActor } from '../../game/run-actor.ts';
import { noLocks } from '../../game/run-locks.ts';
import type { RunRequest } from '../../game/run-request.ts';
import { useRun } from '../../game/use-run.ts';
import { useServices } from '../../platform/services.ts';
import { showNotice } from '../../play/messages/notices.ts';
import { submitWithFeedback } from '../../play/rack-room/hardware-commands.ts';
import { afterPaint } from '../../shell/after-paint.ts';
import type { Workbench } from './workbench.ts';

/** Appends each setting that is changed in the built cluster to the sheet. Returns a function that stops this. */
function recordConsoleChanges(built: Session, run: Session, onRecorded: () => void): () => void {
  let seen = built.deeds().length;
  return built.subscribe(() => {
    const deeds = built.deeds();
    const changes = deeds.slice(seen).flatMap(({ command }) => (isConsoleChange(command) ? command : []));
    seen = deeds.length;
    if (changes.length === 0) return;
    const consoleChanges = [...getChallengeState(run.frame().world).sheet.consoleChanges, ...changes];
    if (consoleChanges.length > designLimits.consoleChanges)
      return showNotice(
        'refused',
        t('challenge:cluster.tooManyChanges', { limit: designLimits.consoleChanges }),
      );
    submitWithFeedback(run, { type: 'setDesignSheet', sheet: { consoleChanges } }, () =>
      t('challenge:cluster.kept'),
    );
    onRecorded();
  });
}

interface NotBuilt {
  readonly kind: 'notBuilt';
  readonly problems: readonly DesignProblem[];
}

/** `onCurrent` is called whenever the built cluster matches the challenge's design. */
function createPreviewRequest(challenge: Session, onCurrent: () => void): RunRequest<NotBuilt> {
  const { level } = challenge;
  return {
    mode: 'preview',
    key: level.id,
    async restore({ signal }) {
      await afterPaint();
      signal.throwIfAborted();
      onCurrent();
      const built = buildDesign(level, readDesign(challenge.frame().world));
      if (!built.ok) return err({ kind: 'notBuilt', problems: built.error } as const);
      return ok({
        session: createSession({ level: { ...built.value, tools: level.tools }, seed: DESIGN_SEED }),
        connect({ session, pacer }: Game) {
          pacer.resume(true);
          return recordConsoleChanges(session, challenge, onCurrent);
        },
      });
    },
  };
}

/** Builds the design and runs it in real time. Returns null while it is building. */
export function useBuiltCluster({
  session,
  design,
}: Workbench): Result<Game, readonly DesignProblem[]> | null {
  const services = useServices();
  // The challenge occupies the tab's run actor, so the preview has its own.
  const [actor] = useState(() => startRunActor(services, noLocks));
  const builtHash = useRef(hashOf(design));
  const request = useMemo(
    () =>
      createPreviewRequest(session, () => {
        builtHash.current = hashOf(readDesign(session.frame().world));
      }),
    [session],
  );
  const [status, { reopen }] = useRun(actor, request);
  // The running cluster already has its own console changes, so only other edits require a new build.
  useEffect(() => {
    if (hashOf(design) !== builtHash.current) reopen();
  }, [design, reopen]);
  useEffect(() => () => void editRun(actor, null), [actor]);
  if (status.state === 'playing') return ok(status.game);
  return status.state === 'refused' && status.refusal.kind === 'notBuilt'
    ? err(status.refusal.problems)
    : null;
}
