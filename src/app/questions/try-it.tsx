import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { hrefOf } from '../routes/route.ts';
import { usePromise } from '../shell/use-promise.ts';

/** The question whose room was entered last: a page with many of them is left and found again there. */
let left: string | null = null;

/** The way into a room in which all is as in the question; none for questions that somebody else has written. */
export function TryIt({ id }: { readonly id: string }) {
  const { t } = useTranslation('practice');
  const link = useRef<HTMLAnchorElement>(null);
  const hasRoom = usePromise(async () => {
    const { stock } = await import('virtual:items');
    return stock.items.some((item) => item.id === id);
  }, id);
  useEffect(() => {
    if (hasRoom !== true || left !== id) return;
    left = null;
    // A page with one question has the focus where it goes on.
    if (document.activeElement?.matches('[type=submit]') !== true) link.current?.focus();
  }, [hasRoom, id]);
  if (hasRoom !== true) return null;
  return (
    <p>
      <a
        ref={link}
        className="app-button"
        data-size="small"
        href={hrefOf({ screen: 'try', room: id, back: location.hash })}
        onClick={() => {
          left = id;
        }}
      >
        {t('try.open')}
      </a>
    </p>
  );
}
