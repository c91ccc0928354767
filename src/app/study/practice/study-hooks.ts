import { objectivesByLevel, stock } from 'virtual:items';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { selectTranslation } from '#i18n';
import { recordRevealedKeys } from '../../platform/progress/answer-history.ts';
import { levelsInTeachingOrder } from '../../platform/progress/course-order.ts';
import type { ReadinessInput } from '../../platform/progress/readiness.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import type { StudyRecords } from './select-questions.ts';
import type { StudyStores } from './study-stores.ts';

export function useReadinessInput(stores: StudyStores): ReadinessInput {
  const history = useStore(stores.history);
  const progress = useStore(useServices().progress);
  return { bank: stock, levels: levelsInTeachingOrder, objectivesByLevel, history, progress };
}

export function useStudyRecords(stores: StudyStores): StudyRecords {
  return { schedule: useStore(stores.schedule), history: useStore(stores.history) };
}

/** Returns a function that looks up an objective's name in the current language. */
export function useObjectiveName(): (objective: string) => string {
  const { i18n } = useTranslation();
  return (objective) =>
    selectTranslation(stock.objectives.find(({ id }) => id === objective)?.text ?? {}, i18n.language) ??
    objective;
}

/** Records that a question's answer key is on display, so that a prompt repeat earns no credit. */
export function useRevealedKey(stores: StudyStores | null, id: string, isRevealed: boolean): void {
  const history = stores?.history;
  useEffect(() => {
    const now = Date.now();
    if (isRevealed) void history?.change((before) => recordRevealedKeys(before, [id], now));
  }, [history, id, isRevealed]);
}
