import { type FormEvent, useCallback, useEffect, useId, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { askServer, type Refused } from '../api/ask-server.ts';
import { errorText } from '../api/error-text.ts';
import type { TrainerView } from '../routes/route.ts';
import { useServices } from '../services/services.ts';
import { Loading } from '../shell/loading.tsx';
import { usePromise } from '../shell/use-promise.ts';
import { ClassList } from './class-list.tsx';
import { ClassPages } from './class-pages.tsx';
import { TrainerLinkProvider, trainerLink } from './trainer-link.ts';
import '../class/class.css';
import './trainer.css';

const KEY = 'trainer';

/** The instructor dashboard. After sign-in, it shows the class list or the selected class. */
export function TrainerScreen({
  classId,
  view,
}: {
  readonly classId: string | null;
  readonly view: TrainerView;
}) {
  const { keeper } = useServices();
  const kept = usePromise(async () => String((await keeper.read(KEY)) ?? ''), KEY);
  const [given, setGiven] = useState<string | null>(null);
  const token = given ?? kept;
  const setToken = useCallback(
    (next: string) => {
      void (next === '' ? keeper.remove(KEY) : keeper.write(KEY, next));
      setGiven(next);
    },
    [keeper],
  );
  const link = useMemo(() => trainerLink(token ?? '', () => setToken('')), [token, setToken]);
  if (token === null) return <Loading />;
  if (token === '') return <LogOn onToken={setToken} />;
  return (
    <TrainerLinkProvider value={link}>
      {classId === null ? (
        <ClassList onToken={setToken} />
      ) : (
        <ClassPages key={classId} classId={classId} view={view} />
      )}
    </TrainerLinkProvider>
  );
}

function LogOn({ onToken }: { readonly onToken: (token: string) => void }) {
  const { t } = useTranslation('class');
  const [problem, setProblem] = useState<Refused | null>(null);
  const field = useRef<HTMLInputElement>(null);
  const id = useId();
  useEffect(() => field.current?.focus(), []);
  const submit = async (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    const password = String(new FormData(event.currentTarget).get('password') ?? '');
    const answer = await askServer<{ readonly token: string }>('POST', 'trainer', { body: { password } });
    if (answer.ok) onToken(answer.value.token);
    else setProblem(answer.error);
  };
  return (
    <div className="app-screen">
      <main className="class-join app-card" id="main" tabIndex={-1}>
        <h1>{t('trainer.title')}</h1>
        <form onSubmit={(event) => void submit(event)}>
          <label htmlFor={id}>{t('trainer.password')}</label>
          <input
            id={id}
            ref={field}
            name="password"
            type="password"
            autoComplete="current-password"
            required
            aria-describedby={`${id}-hint`}
          />
          <p id={`${id}-hint`} className="class-quiet">
            {t('trainer.passwordHint')}
          </p>
          {problem !== null && (
            <p className="app-notice" data-kind="error" role="alert">
              {problem.code === 'noServer' ? t('trainer.noServer') : errorText(problem, t)}
            </p>
          )}
          <button type="submit" className="app-button" data-kind="primary">
            {t('trainer.enter')}
          </button>
        </form>
      </main>
    </div>
  );
}
