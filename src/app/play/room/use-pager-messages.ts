import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { toDisplayedRisks } from '#domain/selectors';
import { translate } from '#i18n';
import type { CompiledLevel } from '#levels';
import { followsFromDownNode } from '#session';
import { createPagerMessageSelector, type PagerMessage } from '../../game/pager/pager-messages.ts';
import { getPagerOptions } from '../../game/pager/pager-options.ts';
import { useSettings } from '../../platform/services.ts';

/** Returns the pager's messages, oldest first. */
export function usePagerMessages(world: World, level: CompiledLevel): readonly PagerMessage[] {
  const { language } = useTranslation('room').i18n;
  const [{ managerMuted }] = useSettings();
  const pager = useMemo(
    () => createPagerMessageSelector(translate, getPagerOptions(level, language, managerMuted)),
    [level, language, managerMuted],
  );
  const second = Math.floor(world.now / 1000);
  const openRisks = toDisplayedRisks(world, world.ledger.riskReasons).filter(
    (area) => area === 'node' || !followsFromDownNode(world, area),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: calls need updating only once per second
  return useMemo(() => pager({ ...world, openRisks }), [pager, world.events, second, openRisks.join()]);
}
