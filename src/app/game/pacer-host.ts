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
  let cached: { readonly events: World['events']; readonly messages: readonly PagerMessage[] } | undefined;
  const listMessages = (world: World) => {
    if (cached?.events === world.events) return cached.messages;
    // Every language has the same tickets.
    const options = getPagerOptions(level, 'en', isManagerMuted());
    const messages = listPagerMessages({ ...world, now: ms(Number.MAX_SAFE_INTEGER) }, translate, options);
    cached = { events: world.events, messages };
    return messages;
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
    listMessageTimes: (world) => listMessages(world).map(({ at }) => at),
    listAlertTimes: (world) =>
      listMessages(world).flatMap(({ at, tone }) => (tone === 'alarm' || tone === 'warning' ? at : [])),
  };
}
