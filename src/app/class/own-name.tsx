import { type FormEvent, useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isNumberedName } from '#classroom';
import type { Refused } from '../api/ask-server.ts';
import { errorText } from '../api/error-text.ts';
import type { OpenSeat } from './open-seat.ts';

/** Shows the trainee's name, and lets them choose one if they joined without it. */
export function OwnName({ open }: { readonly open: OpenSeat }) {
  const { t } = useTranslation('class');
  const [name, setName] = useState(open.seat.name);
  const [isChoosing, setChoosing] = useState(false);
  return (
    <>
      <p className="class-quiet">{t('strip.name', { name })}</p>
      {isNumberedName(name) &&
        (isChoosing ? (
          <NameForm rename={open.rename} onNamed={setName} />
        ) : (
          <button type="button" className="app-button" data-size="small" onClick={() => setChoosing(true)}>
            {t('strip.chooseName')}
          </button>
        ))}
    </>
  );
}

function NameForm(props: { readonly rename: OpenSeat['rename']; readonly onNamed: (name: string) => void }) {
  const { t } = useTranslation('class');
  const id = useId();
  const [problem, setProblem] = useState<Refused | null>(null);
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const name = String(new FormData(event.currentTarget).get('name')).trim();
    const answer = await props.rename(name);
    if (answer.ok) props.onNamed(name);
    else setProblem(answer.error);
  };
  return (
    <form className="class-form" onSubmit={(event) => void submit(event)}>
      <label htmlFor={id}>{t('join.name')}</label>
      {/* biome-ignore lint/a11y/noAutofocus: the user has just opened this field */}
      <input id={id} name="name" autoComplete="nickname" required maxLength={40} autoFocus />
      {problem !== null && (
        <p className="app-notice" data-kind="error" role="alert">
          {errorText(problem, t)}
        </p>
      )}
      <button type="submit" className="app-button" data-size="small">
        {t('strip.keepName')}
      </button>
    </form>
  );
}
