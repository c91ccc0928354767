import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Account } from '#domain';
import { CheckBox } from '#ui';

type Options = Pick<Account, 'mustChangePassword' | 'passwordNeverExpires'>;

export interface PasswordOptionFieldsProps {
  readonly options: Options;
  readonly change: (patch: Partial<Options>) => void;
}

/** The password check boxes shared by the New User wizard and the account property sheet (L-47). */
export function PasswordOptionFields({ options, change }: PasswordOptionFieldsProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  return (
    <>
      <CheckBox
        isChecked={options.mustChangePassword}
        onChange={(mustChangePassword) => change({ mustChangePassword })}
      >
        {t('users.wizard.mustChange')}
      </CheckBox>
      <CheckBox
        isChecked={options.passwordNeverExpires}
        onChange={(passwordNeverExpires) => change({ passwordNeverExpires })}
      >
        {t('users.wizard.neverExpires')}
      </CheckBox>
    </>
  );
}
