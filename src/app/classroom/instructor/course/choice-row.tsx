import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { hrefOf, type Route } from '../../../platform/routes/route.ts';
import { LinkButton } from '../../../shell/controls/button.tsx';

/** A choice with a link that previews it. The link opens a new tab, so that the selection is kept. */
export function ChoiceRow(props: {
  readonly name: string;
  readonly preview: Route | undefined;
  readonly children: ReactNode;
}) {
  const { t } = useTranslation('courses');
  const { name, preview } = props;
  return (
    <div className="choice-row">
      {props.children}
      {preview && (
        <LinkButton
          size="small"
          kind="quiet"
          target="_blank"
          aria-label={t('add.previewOf', { name })}
          href={hrefOf(preview)}
        >
          {t('add.preview')}
        </LinkButton>
      )}
    </div>
  );
}
