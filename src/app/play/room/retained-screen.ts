import { useEffect, useState } from 'react';
import type { World } from '#domain';
import { isWindowsRunning, rows } from '#domain/selectors';
import { RetainedStateStore, type RetainedValue } from '#ui';
import { productVersion } from '#version';
import type { Game } from '../../game/game.ts';
import { readSessionValue, writeSessionValue } from '../../platform/store/session-value.ts';

/** The windows can contain passwords, so they are kept in session storage, which ends with the tab. */
const KEY = 'cluster-room:screen';

interface StoredScreen {
  readonly run: string;
  readonly values: readonly RetainedValue[];
}

/** Identifies a run and its latest action. A different build may have different windows. */
function describeRun({ mode, key, session }: Game): string {
  const log = session.log();
  const position = [log.length, log.at(-1)?.at, session.takenBack()];
  return JSON.stringify([productVersion.build, mode, key, session.level.id, session.seed, position]);
}

function readValues(game: Game): readonly RetainedValue[] {
  const stored = readSessionValue(KEY) as StoredScreen | null;
  return stored?.run === describeRun(game) ? stored.values : [];
}

const listRunningServers = (world: World): readonly string[] =>
  rows(world, 'node').flatMap(({ id, name }) => (isWindowsRunning(world, id) ? [name] : []));

/** Discards the restored windows that have not been shown yet after an undo, or if their server starts or stops. */
function discardStaleValues({ session }: Game, store: RetainedStateStore): () => void {
  const before = listRunningServers(session.frame().world);
  const takenBack = session.takenBack();
  return session.subscribe(({ world }) => {
    const now = listRunningServers(world);
    const changed = [...before, ...now].filter((name) => before.includes(name) !== now.includes(name));
    store.discardPending(
      ({ scope }) =>
        session.takenBack() !== takenBack || changed.some((name) => scope.startsWith(`/${name}/`)),
    );
  });
}

/** Returns the store that keeps a run's open screen, windows and unsaved input across a reload of its tab. */
export function useRetainedScreen(game: Game): RetainedStateStore {
  const [store] = useState(() => new RetainedStateStore(readValues(game)));
  useEffect(() => {
    const clear = () => writeSessionValue(KEY, null);
    const save = () => writeSessionValue(KEY, { run: describeRun(game), values: store.list() });
    // A phone can unload a hidden tab without a `pagehide` event.
    const onVisibility = () => (document.hidden ? save() : clear());
    const stopDiscarding = discardStaleValues(game, store);
    clear();
    addEventListener('pagehide', save);
    document.addEventListener('visibilitychange', onVisibility);
    return () => {
      removeEventListener('pagehide', save);
      document.removeEventListener('visibilitychange', onVisibility);
      stopDiscarding();
      clear();
    };
  }, [game, store]);
  return store;
}
