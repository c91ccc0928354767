import { useState } from 'react';
import type { HelpTopicRef } from '#consoles';
import { HandbookBrowser } from './handbook-browser.tsx';
import { getPageForHelpTopic } from './links.ts';
import { PageNavigationContext } from './page-link.tsx';
import type { PageId } from './pages.ts';

/** The page or console help topic to open, or null for the table of contents. */
export type HandbookTarget = PageId | HelpTopicRef | null;

/** A handbook that navigates between pages without changing the URL. */
export function EmbeddedHandbook({ at }: { readonly at: HandbookTarget }) {
  const [page, setPage] = useState(at === null || typeof at === 'string' ? at : getPageForHelpTopic(at));
  return (
    <PageNavigationContext value={setPage}>
      <HandbookBrowser page={page} />
    </PageNavigationContext>
  );
}
