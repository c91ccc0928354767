import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isPlaceholderName } from '#classroom';
import { ApiErrorNotice } from '../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../platform/api/api-request.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { InputField } from '../../shell/controls/field.tsx';
import { Form } from '../../shell/controls/form.tsx';
import type { ActiveSeat } from './seat-request.ts';

/** Shows the trainee's name, and lets them choose one if they joined without it. */
export function TraineeName({ activeSeat }: { readonly activeSeat: ActiveSeat }) {
  const { t } = useTranslation('class');
  const [name, setName] = useState(activeSeat.seat.name);
  const [isChoosing, setChoosing] = useState(false);
  return (
    <>
      <p className="class-quiet">{t('strip.name', { name })}</p>
      {isPlaceholderName(name) &&
        (isChoosing ? (
          <NameForm rename={activeSeat.rename} onNamed={setName} />
        ) : (
          <ActionButton size="small" onPress={() => setChoosing(true)}>
            {t('strip.chooseName')}
          </ActionButton>
        ))}
    </>
  );
}

function NameForm(props: {
  readonly rename: ActiveSeat['rename'];
  readonly onNamed: (name: string) => void;
}) {
  const { t } = useTranslation('class');
  const [problem, setProblem] = useState<ApiError | null>(null);
  const submit = async (form: FormData) => {
    const name = String(form.get('name')).trim();
    const response = await props.rename(name);
    if (response.ok) props.onNamed(name);
    else setProblem(response.error);
  };
  return (
    <Form onSubmit={submit}>
      <InputField
        label={t('join.name')}
        name="name"
        autoComplete="nickname"
        required
        maxLength={40}
        autoFocus
      />
      <ApiErrorNotice problem={problem} />
      <ActionButton type="submit" size="small">
        {t('strip.keepName')}
      </ActionButton>
    </Form>
  );
}
