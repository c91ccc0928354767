import { useEffect, useRef, useState } from 'react';
import { designLimits, getChallengeState, readDesign } from '#domain';
import { t } from '#i18n';
import { hashOf, ok, type Result } from '#kernel';
import {
  buildDesign,
  createSession,
  DESIGN_SEED,
  type DesignProblem,
  isConsoleChange,
  type Session,
} from '#session';
import { type Game, startGame } from '../../game/game.ts';
import { useServices } from '../../platform/services.ts';
import { submitWithFeedback } from '../../play/rack-room/hardware-commands.ts';
import { showNotice } from '../../play/rack-room/notices.ts';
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

/** Builds the design and runs it in real time. Returns null while it is building. */
export function useBuiltCluster({
  session,
  design,
}: Workbench): Result<Game, readonly DesignProblem[]> | null {
  const services = useServices();
  const [built, setBuilt] = useState<Result<Game, readonly DesignProblem[]> | null>(null);
  const [revision, setRevision] = useState(0);
  // The running cluster already has its own console changes, so only other edits require a new build.
  const builtHash = useRef(hashOf(design));
  useEffect(() => {
    if (hashOf(design) !== builtHash.current) setRevision((count) => count + 1);
  }, [design]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new revision requests a new build
  useEffect(() => {
    let isActive = true;
    let stop = () => {};
    const markBuilt = () => {
      builtHash.current = hashOf(readDesign(session.frame().world));
    };
    setBuilt(null);
    void afterPaint().then(() => {
      if (!isActive) return;
      markBuilt();
      const result = buildDesign(session.level, readDesign(session.frame().world));
      if (!result.ok) return setBuilt(result);
      const cluster = createSession({
        level: { ...result.value, tools: session.level.tools },
        seed: DESIGN_SEED,
      });
      const game = startGame(services, { mode: 'preview', key: cluster.level.id }, { session: cluster });
      const stopRecording = recordConsoleChanges(cluster, session, markBuilt);
      stop = () => {
        stopRecording();
        void game.close();
      };
      game.pacer.setPace(1);
      setBuilt(ok(game));
    });
    return () => {
      isActive = false;
      stop();
    };
  }, [services, session, revision]);
  return built;
}
