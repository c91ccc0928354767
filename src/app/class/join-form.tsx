import { type FormEvent, type RefObject, useEffect, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Refused } from '../api/ask-server.ts';
import { errorText } from '../api/error-text.ts';
import { navigate } from '../routes/use-route.ts';
import { useServices } from '../services/services.ts';
import { join } from './join-class.ts';

/** Prompts for a PIN and a name, and for a password if the exam session requires one. */
export function JoinForm({ pin, onJoined }: { readonly pin: string | null; readonly onJoined: () => void }) {
  const { t } = useTranslation('class');
  const services = useServices();
  const [problem, setProblem] = useState<Refused | null>(null);
  const [isAsking, setAsking] = useState(false);
  const [isLocked, setLocked] = useState(false);
  const id = useId();
  const first = useRef<HTMLInputElement>(null);
  useEffect(() => first.current?.focus(), []);
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const wanted = String(form.get('pin') ?? '').replace(/\D/g, '');
    setAsking(true);
    const password = form.get('password');
    const answer = await join(
      services,
      wanted,
      String(form.get('name') ?? ''),
      ...(password === null ? [] : [String(password)]),
    );
    setAsking(false);
    if (!answer.ok) {
      if (answer.error.code === 'needsPassword') setLocked(true);
      return setProblem(answer.error);
    }
    if (wanted === pin) onJoined();
    else navigate({ screen: 'class', pin: wanted });
  };
  return (
    <div className="app-screen">
      <main className="class-join app-card" id="main" tabIndex={-1}>
        <h1>{t('join.title')}</h1>
        <p>{t('join.body')}</p>
        <form onSubmit={(event) => void submit(event)}>
          <label htmlFor={`${id}-pin`}>{t('join.pin')}</label>
          <input
            id={`${id}-pin`}
            ref={pin === null ? first : undefined}
            name="pin"
            className="class-pin-field"
            defaultValue={pin ?? ''}
            inputMode="numeric"
            autoComplete="off"
            required
            pattern="\s*(\d\s*){6}"
            maxLength={12}
          />
          <NameField field={pin === null ? undefined : first} />
          {isLocked && <PasswordField />}
          {problem !== null && (
            <p className="app-notice" data-kind="error" role="alert">
              {errorText(problem, t)}
            </p>
          )}
          <button type="submit" className="app-button" data-kind="primary" disabled={isAsking}>
            {t('join.go')}
          </button>
        </form>
      </main>
    </div>
  );
}

function NameField({ field }: { readonly field: RefObject<HTMLInputElement | null> | undefined }) {
  const { t } = useTranslation('class');
  const id = useId();
  return (
    <>
      <label htmlFor={id}>{t('join.name')}</label>
      <input
        id={id}
        ref={field}
        name="name"
        autoComplete="nickname"
        required
        maxLength={40}
        aria-describedby={`${id}-hint`}
      />
      <p id={`${id}-hint`} className="class-quiet">
        {t('join.nameHint')}
      </p>
    </>
  );
}

/** Shown when the server reports that the exam session requires a password. */
function PasswordField() {
  const { t } = useTranslation('class');
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.focus(), []);
  return (
    <>
      <label htmlFor={id}>{t('join.password')}</label>
      <input id={id} ref={field} name="password" autoComplete="off" required maxLength={100} />
    </>
  );
}
