import { type ReactNode, Suspense, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { SWRConfig } from 'swr';
import { publicRoutes } from '#api';
import { ADMINISTRATOR_NAME } from '#classroom';
import { type ApiError, apiRequest } from '../../../platform/api/api-request.ts';
import { formatApiError } from '../../../platform/api/error-text.ts';
import { INSTRUCTOR_TOKEN_KEY } from '../../../platform/api/instructor-token.ts';
import { isFromClassServer } from '../../../platform/routes/page-host.ts';
import { useServices } from '../../../platform/services.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { InputField } from '../../../shell/controls/field.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import { useResolvedValue } from '../../../shell/use-resolved-value.ts';
import { createInstructorApi, InstructorApiProvider } from '../data/instructor-api.ts';
import '../../trainee/class.css';
import '../instructor.css';

/** Discards cached responses at sign-out, so that the next instructor on this computer cannot see them. */
const SESSION_CACHE = { provider: () => new Map() };

type RenderWithToken = (onToken: (token: string) => void) => ReactNode;

/** Provides the instructor API to its children once the instructor has signed in. */
export function InstructorSession(props: {
  readonly loading: ReactNode;
  readonly signIn: RenderWithToken;
  readonly children: RenderWithToken;
}) {
  const { storage } = useServices();
  const storedToken = useResolvedValue(
    async () => String((await storage.read(INSTRUCTOR_TOKEN_KEY)) ?? ''),
    INSTRUCTOR_TOKEN_KEY,
  );
  const [newToken, setNewToken] = useState<string | null>(null);
  const token = newToken ?? storedToken;
  const setToken = useCallback(
    (next: string) => {
      void (next === '' ? storage.remove(INSTRUCTOR_TOKEN_KEY) : storage.write(INSTRUCTOR_TOKEN_KEY, next));
      setNewToken(next);
    },
    [storage],
  );
  const api = useMemo(() => createInstructorApi(token ?? '', () => setToken('')), [token, setToken]);
  if (token === null) return props.loading;
  if (token === '') return props.signIn(setToken);
  return (
    <InstructorApiProvider value={api}>
      <SWRConfig value={SESSION_CACHE}>
        {/* Suspending above the provider would discard its cache while the page still needs it. */}
        <Suspense fallback={props.loading}>{props.children(setToken)}</Suspense>
      </SWRConfig>
    </InstructorApiProvider>
  );
}

interface SignInFormProps {
  readonly onToken: (token: string) => void;
}

/** Asks for the password, unless it would cross the network in plain text. */
export function SignInForm(props: SignInFormProps) {
  const { t } = useTranslation('class');
  const isRefused = useResolvedValue(async () => {
    if (location.protocol === 'https:' || !isFromClassServer()) return false;
    const options = await apiRequest(publicRoutes.getSignInOptions());
    return options.ok && !options.value.allowsHttp;
  }, 'sign-in');
  if (isRefused === null) return null;
  return isRefused ? <p className="app-notice">{t('error.insecureSignIn')}</p> : <PasswordForm {...props} />;
}

function PasswordForm({ onToken }: SignInFormProps) {
  const { t } = useTranslation(['class', 'courses']);
  const [problem, setProblem] = useState<ApiError | null>(null);
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.focus(), []);
  const submit = async (form: FormData) => {
    const [name, password] = [String(form.get('name')), String(form.get('password'))];
    const response = await apiRequest(publicRoutes.signIn({ body: { name, password } }));
    if (response.ok) onToken(response.value.token);
    else setProblem(response.error);
  };
  return (
    <Form onSubmit={submit}>
      <InputField
        label={t('courses:accounts.userName')}
        name="name"
        autoComplete="username"
        required
        defaultValue={ADMINISTRATOR_NAME}
      />
      <InputField
        label={t('trainer.password')}
        hint={t('courses:accounts.signInHint')}
        ref={field}
        name="password"
        type="password"
        autoComplete="current-password"
        required
      />
      {problem !== null && (
        <p className="app-notice" data-kind="error" role="alert">
          {problem.code === 'noServer' && problem.cause === undefined
            ? t('trainer.noServer')
            : problem.code === 'wrongPassword'
              ? t('courses:accounts.wrongSignIn')
              : formatApiError(problem, t)}
        </p>
      )}
      <ActionButton type="submit" kind="primary">
        {t('trainer.enter')}
      </ActionButton>
    </Form>
  );
}
