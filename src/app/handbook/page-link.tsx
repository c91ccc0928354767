import { createContext, use } from 'react';
import { useTranslation } from 'react-i18next';
import { hrefOf } from '../platform/routes/route.ts';
import type { PageId } from './pages.ts';

/** A topic or the glossary. */
export type LinkTarget = PageId | 'glossary';

/** Provides a callback that opens a page without changing the URL. If null, links navigate normally. */
export const PageNavigationContext = createContext<((page: LinkTarget) => void) | null>(null);

/** A link to a handbook page, labeled with the page title. */
export function PageLink({
  id,
  isCurrent = false,
  onOpen,
}: {
  readonly id: LinkTarget;
  readonly isCurrent?: boolean;
  /** Called when the link is followed in this tab. */
  readonly onOpen?: () => void;
}) {
  const { t } = useTranslation(['handbook', 'glossary']);
  const openPage = use(PageNavigationContext);
  return (
    <a
      className="handbook-link"
      href={hrefOf({ screen: 'handbook', page: id })}
      aria-current={isCurrent ? 'page' : undefined}
      onClick={(event) => {
        if (event.ctrlKey || event.metaKey || event.shiftKey) return;
        onOpen?.();
        if (openPage === null) return;
        event.preventDefault();
        openPage(id);
      }}
    >
      {id === 'glossary' ? t('glossary:title') : t(`page.${id}.title`)}
    </a>
  );
}

/** A horizontal list of handbook links. */
export function PageLinks({ ids }: { readonly ids: readonly PageId[] }) {
  return (
    <ul className="handbook-links">
      {ids.map((id) => (
        <li key={id}>
          <PageLink id={id} />
        </li>
      ))}
    </ul>
  );
}
