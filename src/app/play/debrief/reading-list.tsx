import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import type { CounterfactualSearchState } from '../../game/history/use-replays.ts';
import { HandbookDialog } from '../../handbook/handbook-dialog.tsx';
import { type LinkTarget, PageLinks, PageNavigationContext } from '../../handbook/page-link.tsx';
import { recommendPagesForRun } from '../../handbook/recommended-pages.ts';
import { SectionCard } from '../../shell/controls/card.tsx';
import '../../handbook/handbook.css';

/** A debrief card with links to the handbook pages that are relevant to the run. */
export function ReadingList({
  world,
  levelId,
  search,
}: {
  readonly levelId: string;
  readonly world: World;
  readonly search: CounterfactualSearchState;
}) {
  const { t } = useTranslation('handbook');
  const [page, setPage] = useState<LinkTarget | null>(null);
  const ids = useMemo(() => {
    const found = 'spared' in search ? search.spared : [];
    const costly = found.flatMap((one) => (one.weakness === 'all' ? one.parts : [one]));
    return recommendPagesForRun(
      world,
      costly.map(({ weakness }) => weakness),
      levelId,
    );
  }, [world, levelId, search]);
  return (
    <>
      <SectionCard className="debrief-card" title={t('readUp')}>
        <PageNavigationContext value={setPage}>
          <PageLinks ids={ids} />
        </PageNavigationContext>
      </SectionCard>
      {page !== null && <HandbookDialog at={page} onClose={() => setPage(null)} />}
    </>
  );
}
