import { useTranslation } from 'react-i18next';
import { currentLanguage, languages } from '#i18n';
import { useSettings } from '../platform/services.ts';
import { SelectField } from './controls/field.tsx';

/** Selects the application language. Each language is listed by its native name. */
export function LanguageSelect() {
  const { t } = useTranslation('common');
  const [, change] = useSettings();
  const current = currentLanguage();
  const offered = languages.filter((language) => !language.isForTests || language.id === current.id);
  return (
    <SelectField
      label={t('language.label')}
      isInline
      value={current.id}
      options={offered.map(({ id, nativeName, tag }) => ({ id, label: nativeName, lang: tag }))}
      onChange={(language) => change({ language })}
    />
  );
}
