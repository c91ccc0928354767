import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { canOpenRoute } from '../routes/page-host.ts';
import { hrefOf, type Route } from '../routes/route.ts';
import { useResolvedValue } from '../shell/use-resolved-value.ts';

/** The ID of the question whose sandbox was opened last, so that focus can return to its link. */
let lastOpenedId: string | null = null;

/** Links to a sandbox in the question's starting state. Renders nothing for custom questions. */
export function TryItLink({ id }: { readonly id: string }) {
  const { t } = useTranslation('practice');
  const link = useRef<HTMLAnchorElement>(null);
  const hasSandbox = useResolvedValue(async () => {
    const { stock } = await import('virtual:items');
    return stock.items.some((item) => item.id === id);
  }, id);
  useEffect(() => {
    if (hasSandbox !== true || lastOpenedId !== id) return;
    lastOpenedId = null;
    // On a single-question page, leave focus on the button that continues to the next question.
    if (document.activeElement?.matches('[type=submit]') !== true) link.current?.focus();
  }, [hasSandbox, id]);
  const sandbox: Route = { screen: 'try', room: id, back: location.hash };
  if (hasSandbox !== true || !canOpenRoute(sandbox)) return null;
  return (
    <p>
      <a
        ref={link}
        className="app-button"
        data-size="small"
        href={hrefOf(sandbox)}
        onClick={() => {
          lastOpenedId = id;
        }}
      >
        {t('try.open')}
      </a>
    </p>
  );
}
