import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Account } from '#domain';
import { CheckBox } from '#ui';
import type { Draft } from '../shared/draft.ts';

type Options = Pick<Account, 'mustChangePassword' | 'passwordNeverExpires'>;

/** The password check boxes shared by the New User wizard and the account property sheet (L-47). */
export function PasswordOptionFields({ bindCheckBox }: Pick<Draft<Options>, 'bindCheckBox'>): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <>
      <CheckBox {...bindCheckBox('mustChangePassword')}>{t('users.wizard.mustChange')}</CheckBox>
      <CheckBox {...bindCheckBox('passwordNeverExpires')}>{t('users.wizard.neverExpires')}</CheckBox>
    </>
  );
}
