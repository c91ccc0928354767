import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { canOpenRoute } from '../../platform/routes/page-host.ts';
import { hrefOf, type Route } from '../../platform/routes/route.ts';
import { LinkButton } from '../../shell/controls/button.tsx';

/** The ID of the question whose exercise was opened last, so that focus can return to its link. */
let lastOpenedId: string | null = null;

/** Links to an exercise in the question's starting state. */
export function TryItLink({ id }: { readonly id: string }) {
  const { t } = useTranslation('practice');
  const link = useRef<HTMLAnchorElement>(null);
  useEffect(() => {
    if (lastOpenedId !== id) return;
    lastOpenedId = null;
    // On a single-question page, leave focus on the button that continues to the next question.
    if (document.activeElement?.matches('[type=submit]') !== true) link.current?.focus();
  }, [id]);
  const exercise: Route = { screen: 'try', room: id, back: location.hash };
  if (!canOpenRoute(exercise)) return null;
  return (
    <LinkButton
      ref={link}
      size="small"
      href={hrefOf(exercise)}
      onClick={() => {
        lastOpenedId = id;
      }}
    >
      {t('try.open')}
    </LinkButton>
  );
}
