import { type Disclosure, hasVisibleChange } from '#cluster-view';
import type { World } from '#domain';
import { translate } from '#i18n';
import { ms } from '#kernel';
import type { CompiledLevel } from '#levels';
import type { PacerHost } from '#session';
import { listPagerMessages } from './pager/pager-messages.ts';
import { getPagerOptions } from './pager/pager-options.ts';

/** Connects a pacer to the browser's clock, and to what the play screen shows. */
export function createPacerHost(
  level: CompiledLevel,
  disclosure: Disclosure,
  isManagerMuted: () => boolean,
): PacerHost {
  let cached: { readonly events: World['events']; readonly times: readonly number[] } | undefined;
  const listMessageTimes = (world: World) => {
    // Every language has the same tickets.
    const options = getPagerOptions(level, 'en', isManagerMuted());
    return listPagerMessages({ ...world, now: ms(Number.MAX_SAFE_INTEGER) }, translate, options).map(
      ({ at }) => at,
    );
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
    listMessageTimes(world) {
      if (cached?.events !== world.events) cached = { events: world.events, times: listMessageTimes(world) };
      return cached.times;
    },
  };
}
