import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { toDisplayedRisks } from '#domain/selectors';
import { translate } from '#i18n';
import { followsFromDownNode, type Session } from '#session';
import { createPagerMessageSelector, type PagerMessage } from '../../game/pager/pager-messages.ts';
import { getPagerOptions } from '../../game/pager/pager-options.ts';
import { findBudgetEnd } from '../../game/pager/remarks.ts';
import { useSettings } from '../../platform/services.ts';
import { useShiftPar } from './shift/use-shift-par.ts';

/** Returns the pager's messages, oldest first. */
export function usePagerMessages(world: World, session: Session): readonly PagerMessage[] {
  const { level } = session;
  const par = useShiftPar(session, world);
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
  return useMemo(
    () => pager({ ...world, openRisks, budgetEndedAt: findBudgetEnd(world, par) }),
    [pager, world.events, second, par, openRisks.join()],
  );
}
