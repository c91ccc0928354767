import { type Disclosure, hasVisibleChange } from '#cluster-view';
import type { World } from '#domain';
import { translate } from '#i18n';
import { ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import type { PacerHost } from '#session';
import { listPagerMessages, type PagerMessage } from './pager/pager-messages.ts';
import { getPagerOptions } from './pager/pager-options.ts';

/** Connects a pacer to the browser's clock, and to what the play screen shows. */
export function createPacerHost(
  level: CompiledLevel,
  disclosure: Disclosure,
  isManagerMuted: () => boolean,
): PacerHost {
  const cache = new WeakMap<
    World['events'],
    { readonly count: number; readonly alerts: readonly PagerMessage[] }
  >();
  const listAlerts = (world: World) => {
    const cached = cache.get(world.events);
    if (cached?.count === world.events.length) return cached.alerts;
    // Every language has the same tickets.
    const options = getPagerOptions(level, 'en', isManagerMuted());
    const messages = listPagerMessages({ ...world, now: ms(Number.MAX_SAFE_INTEGER) }, translate, options);
    const alerts = messages.filter(({ needsDecision, isQuestion }) => needsDecision || isQuestion);
    cache.set(world.events, { count: world.events.length, alerts });
    return alerts;
  };
  return {
    now: () => performance.now(),
    schedule(callback) {
      const frame = requestAnimationFrame(callback);
      return () => cancelAnimationFrame(frame);
    },
    endsStep: disclosure.internals
      ? undefined
      : (before, after) => hasVisibleChange(before, after, disclosure),
    visibility: { ...disclosure, arrays: level.monitoring !== 'none' },
    listAlerts,
  };
}
