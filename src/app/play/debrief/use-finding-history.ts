import { useEffect } from 'react';
import { i18n } from '#i18n';
import type { Finding } from '#session';
import type { CounterfactualSearchState } from '../../game/history/use-replays.ts';
import { findCommandOf } from '../../platform/progress/find-topic.ts';
import {
  FINDING_HISTORY_KEY,
  mergeFindingHistories,
  parseFindingHistory,
  type StoredFinding,
} from '../../platform/progress/finding-history.ts';
import { useServices } from '../../platform/services.ts';
import { openCrossTabStore } from '../../platform/store/cross-tab-store.ts';
import { formatFinding, type JudgedRun } from './verdict-text.ts';

function toStored(finding: Finding, run: JudgedRun): StoredFinding {
  const causes = run.world.goal.incident?.causes ?? [];
  return {
    id: finding.id,
    text: formatFinding(finding, run),
    step: findCommandOf(finding),
    causeKind: causes.find(
      ({ id }) => finding.kind === 'fact' && 'cause' in finding.fact && id === finding.fact.cause,
    )?.kind,
  };
}

/** Adds a finished run's findings to the history, from which the study plan takes the recurring ones. */
export function useFindingHistory(
  run: JudgedRun,
  search: CounterfactualSearchState,
  isOwnRun: boolean,
): void {
  const { storage } = useServices();
  // biome-ignore lint/correctness/useExhaustiveDependencies: `run` is a new object in every render
  useEffect(() => {
    const { session, report } = run;
    if (!isOwnRun || report.outcome === 'running' || search.kind !== 'found') return;
    const reviewed = {
      hash: session.hash(),
      levelId: session.level.id,
      language: i18n.language,
      time: Date.now(),
      findings: search.findings
        .filter(({ rank }) => rank !== 'note' && rank !== 'corrected')
        .map((finding) => toStored(finding, run)),
    };
    void openCrossTabStore(storage, FINDING_HISTORY_KEY, parseFindingHistory).then((store) =>
      store.change((history) => mergeFindingHistories(history, [reviewed])),
    );
  }, [storage, search, isOwnRun]);
}
