import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { KeyHold, KeySet } from '#exam';
import { CourseMapLink } from '../../shell/course-map-link.tsx';
import { useHeadingFocus } from '../../shell/heading-focus.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';
import { useKeyHold } from './key-hold.ts';

/** Shows a lazily loaded page that contains answer keys, or explains why the class server withholds them. */
export function KeyGate({ set, children }: { readonly set: KeySet; readonly children: ReactNode }) {
  const hold = useKeyHold(set);
  if (hold === undefined) return <LoadingScreen />;
  return hold === null ? children : <WithheldPage set={set} hold={hold} />;
}

function WithheldPage({ set, hold: { closesAt } }: { readonly set: KeySet; readonly hold: KeyHold }) {
  const { t, i18n } = useTranslation('exam-session');
  useHeadingFocus();
  const format = new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium', timeStyle: 'short' });
  return (
    <NoticePage tone="neutral" title={t(`withheld.${set}.title`)} actions={<CourseMapLink />}>
      <p>{t(`withheld.${set}.reason`)}</p>
      <p role="status">
        {closesAt === null
          ? t('withheld.untilClosed')
          : t('withheld.until', { time: format.format(closesAt) })}
      </p>
    </NoticePage>
  );
}
