import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { accountRoutes } from '#api';
import { MIN_PASSWORD_LENGTH } from '#classroom';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { formatApiError } from '../../../platform/api/error-text.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { ModalForm } from '../../../shell/controls/dialog.tsx';
import { InputField } from '../../../shell/controls/field.tsx';
import { useInstructorApi } from '../data/instructor-api.ts';

/**
 * Buttons for changing the instructor's password and signing out. `onToken` receives the new session token,
 * which is empty after signing out. A teacher who signed in through an LMS has no `name` and no password.
 */
export function AccountButtons({
  name,
  onToken,
}: {
  readonly name: string;
  readonly onToken: (token: string) => void;
}) {
  const { t } = useTranslation(['class', 'courses']);
  const api = useInstructorApi();
  const [state, setState] = useState<'idle' | 'editing' | 'changed'>('idle');
  const signOut = () => {
    void api(accountRoutes.signOut());
    onToken('');
  };
  const onChanged = (token: string) => {
    onToken(token);
    setState('changed');
  };
  return (
    <div className="app-row">
      <span role="status">{state === 'changed' && t('account.changed')}</span>
      {name !== '' && (
        <>
          <span className="class-quiet">{t('courses:accounts.signedIn', { name })}</span>
          <ActionButton kind="quiet" onPress={() => setState('editing')}>
            {t('account.change')}
          </ActionButton>
        </>
      )}
      <ActionButton kind="quiet" onPress={signOut}>
        {t('trainer.leave')}
      </ActionButton>
      {state === 'editing' && <PasswordDialog onChanged={onChanged} onClose={() => setState('idle')} />}
    </div>
  );
}

function PasswordDialog(props: {
  readonly onChanged: (token: string) => void;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('class');
  const api = useInstructorApi();
  const [problem, setProblem] = useState<ApiError | 'mismatch' | null>(null);
  const submit = async (form: FormData) => {
    const [password, newPassword] = [String(form.get('password')), String(form.get('newPassword'))];
    if (newPassword !== form.get('confirmation')) return setProblem('mismatch');
    const response = await api(accountRoutes.changePassword({ body: { password, newPassword } }));
    if (response.ok) props.onChanged(response.value.token);
    else setProblem(response.error);
  };
  const field = (name: 'password' | 'newPassword' | 'confirmation', autoComplete: string) => (
    <InputField
      label={t(`account.${name}`)}
      name={name}
      type="password"
      autoComplete={autoComplete}
      required
      minLength={MIN_PASSWORD_LENGTH}
      maxLength={100}
    />
  );
  return (
    <ModalForm
      title={t('account.change')}
      submitLabel={t('account.save')}
      onSubmit={submit}
      onClose={props.onClose}
    >
      {field('password', 'current-password')}
      {field('newPassword', 'new-password')}
      {field('confirmation', 'new-password')}
      <p className="class-quiet">{t('account.hint', { length: MIN_PASSWORD_LENGTH })}</p>
      {problem !== null && (
        <p className="app-notice" data-kind="error" role="alert">
          {problem === 'mismatch' ? t('account.mismatch') : formatApiError(problem, t)}
        </p>
      )}
    </ModalForm>
  );
}
