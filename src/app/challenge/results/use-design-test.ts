import { useEffect, useMemo, useRef, useState } from 'react';
import type { Design, DesignScores } from '#domain';
import type { CompiledLevel } from '#levels';
import { findDesignScores, getDesignKey } from '#session';
import {
  type DesignTest,
  findFinishedTest,
  findKnownScores,
  loadDesignScores,
  startDesignTest,
  startingDesignTest,
} from '../../game/design-scores/design-tests.ts';
import { useServices } from '../../platform/services.ts';

export interface ControlledDesignTest extends DesignTest {
  cancel(): void;
  /** Starts a canceled or failed test again. */
  restart(): void;
}

/** Builds and tests a design in a worker, again whenever its content changes. Returns null without a design. */
export function useDesignTest(level: CompiledLevel, design: Design): ControlledDesignTest;
export function useDesignTest(level: CompiledLevel, design: Design | null): ControlledDesignTest | null;
export function useDesignTest(level: CompiledLevel, design: Design | null): ControlledDesignTest | null {
  const { storage } = useServices();
  const key = useMemo(() => design && getDesignKey(level, design), [level, design]);
  const [latest, setLatest] = useState<{ readonly key: string; readonly test: DesignTest } | null>(null);
  const stop = useRef(() => {});
  const restart = () => {
    stop.current();
    if (key !== null && design !== null)
      stop.current = startDesignTest(storage, level, design, (test) => setLatest({ key, test }));
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: The key identifies the level and the design.
  useEffect(() => {
    restart();
    return () => stop.current();
  }, [key]);
  if (key === null) return null;
  const test = latest?.key === key ? latest.test : (findFinishedTest(key) ?? startingDesignTest);
  const cancel = () => {
    stop.current();
    if (test.status === 'running') setLatest({ key, test: { ...test, status: 'canceled' } });
  };
  return { ...test, cancel, restart };
}

/**
 * Returns the scores of each design, or undefined while they are unknown. Designs without stored scores are
 * tested one after another in a worker, unless `isPaused` is true.
 */
export function useDesignScores(
  level: CompiledLevel,
  designs: readonly Design[],
  isPaused = false,
): readonly (DesignScores | undefined)[] {
  const { storage } = useServices();
  const keys = designs.map((design) => getCachedKey(level, design));
  const [, setLoadedCount] = useState(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: The keys identify the level and the designs.
  useEffect(() => {
    let isCurrent = true;
    void (async () => {
      for (const load of isPaused ? [findKnownScores] : [findKnownScores, loadDesignScores])
        for (const design of designs) {
          if (!isCurrent) return;
          await load(storage, level, design);
          setLoadedCount((count) => count + 1);
        }
    })();
    return () => {
      isCurrent = false;
    };
  }, [keys.join(), isPaused]);
  return keys.map(findDesignScores);
}

const keyCache = new WeakMap<Design, string>();

/** Hashing every attempt on each render would slow down the stream of trials. */
function getCachedKey(level: CompiledLevel, design: Design): string {
  const cached = keyCache.get(design);
  const key = cached?.startsWith(level.hash) ? cached : getDesignKey(level, design);
  keyCache.set(design, key);
  return key;
}
