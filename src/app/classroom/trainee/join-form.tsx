import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { JoinRequest } from '#classroom';
import type { ApiError } from '../../platform/api/api-request.ts';
import { formatApiError } from '../../platform/api/error-text.ts';
import { isFromClassServer } from '../../platform/routes/page-host.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { InputField } from '../../shell/controls/field.tsx';
import { Form } from '../../shell/controls/form.tsx';
import { PrivacyButton } from '../../shell/privacy-button.tsx';
import { useCourseRoute } from '../../shell/use-course-route.ts';
import { joinClass } from './join-class.ts';
import type { Slip } from './join-link.ts';

/** The error codes with which the server asks for a secret. */
type SecretKind = 'needsPassword' | 'needsCode';

/** The errors that the instructor's admission overcomes. */
const ADMISSIBLE = ['needsCode', 'wrongCode', 'notOnRoster', 'admissionLocked'];

interface JoinFormProps {
  readonly pin: string | null;
  /** Fills in the form and submits it. */
  readonly slip?: Slip;
  readonly isSignedOut?: boolean;
  readonly onJoined: () => void;
}

/** Prompts for a PIN and a name, and for an exam password or a personal code if the server requires one. */
export function JoinForm({ pin, slip, isSignedOut, onJoined }: JoinFormProps) {
  const { t } = useTranslation('class');
  const services = useServices();
  const [problem, setProblem] = useState<ApiError | null>(null);
  const [isSubmitting, setSubmitting] = useState(false);
  const [secret, setSecret] = useState<SecretKind | null>(slip ? 'needsCode' : null);
  const form = useRef<HTMLFormElement>(null);
  const pinField = useRef<HTMLInputElement>(null);
  const nameField = useRef<HTMLInputElement>(null);
  useEffect(() => (pin === null ? pinField : nameField).current?.focus(), [pin]);
  const actions = useRef<HTMLDivElement>(null);
  // An error and the field for a code push the buttons down.
  useEffect(() => void (problem && actions.current?.scrollIntoView({ block: 'nearest' })), [problem]);
  const hasSlip = slip !== undefined;
  useEffect(() => void (hasSlip && form.current?.requestSubmit()), [hasSlip]);
  const join = async (options: Pick<JoinRequest, 'suggestName' | 'asksInstructor'>) => {
    const fields = new FormData(form.current ?? undefined);
    const enteredPin = String(fields.get('pin') ?? '').replace(/\D/g, '');
    setSubmitting(true);
    const password = fields.get('password');
    const response = await joinClass(services, {
      pin: enteredPin,
      name: String(fields.get('name') ?? ''),
      ...options,
      ...(password === null ? {} : { password: String(password) }),
    });
    setSubmitting(false);
    if (!response.ok) {
      const { code } = response.error;
      if (code === 'needsPassword' || code === 'needsCode') setSecret(code);
      return setProblem(response.error);
    }
    if (enteredPin === pin) onJoined();
    else navigate({ screen: 'class', pin: enteredPin });
  };
  const answerSuggestion = (name: string | null) => {
    if (name !== null && nameField.current !== null) nameField.current.value = name;
    setProblem(null);
    nameField.current?.focus();
    void join({});
  };
  const suggestion = problem?.code === 'similarName' ? String(problem.detail) : null;
  return (
    <div className="app-screen">
      <Card as="main" className="class-join" id="main" tabIndex={-1}>
        <h1>{t('join.title')}</h1>
        {isSignedOut ? <p className="app-notice">{t('join.signedOut')}</p> : <Introduction />}
        {pin === null && <LastCourseLink />}
        <Form ref={form} onSubmit={() => join({ suggestName: true })}>
          <InputField
            label={t('join.pin')}
            ref={pinField}
            name="pin"
            className="class-pin-field"
            defaultValue={pin ?? ''}
            inputMode="numeric"
            autoComplete="off"
            required
            pattern="\s*(\d\s*){6}"
            maxLength={12}
          />
          <InputField
            label={t('join.name')}
            hint={secret === 'needsCode' ? undefined : t('join.nameHint')}
            ref={nameField}
            name="name"
            defaultValue={slip?.name ?? ''}
            autoComplete="nickname"
            required
            maxLength={40}
          />
          {secret !== null && <SecretField kind={secret} initial={slip?.code ?? ''} />}
          {suggestion !== null && <NameSuggestion name={suggestion} onAnswer={answerSuggestion} />}
          {problem !== null && suggestion === null && (
            <p className="app-notice" data-kind="error" role="alert">
              {problem.code === 'noServer' && !isFromClassServer()
                ? t('join.wrongAddress')
                : formatApiError(problem, t)}
            </p>
          )}
          <div ref={actions} className="app-row">
            <ActionButton type="submit" kind="primary" isDisabled={isSubmitting}>
              {t('join.go')}
            </ActionButton>
            {ADMISSIBLE.includes(problem?.code ?? '') && (
              <ActionButton
                isDisabled={isSubmitting}
                onPress={() => form.current?.reportValidity() && void join({ asksInstructor: true })}
              >
                {t('join.ask')}
              </ActionButton>
            )}
          </div>
        </Form>
        <PrivacyButton kind="quiet" />
        <InstructorLink />
      </Card>
    </div>
  );
}

function Introduction() {
  const { t } = useTranslation('class');
  if (isFromClassServer()) return <p>{t('join.body')}</p>;
  return (
    <div className="app-notice class-form">
      <p>
        <strong>{t('join.notHostedTitle')}</strong>
      </p>
      <p>{t('join.notHosted')}</p>
    </div>
  );
}

function LastCourseLink() {
  const { t } = useTranslation('class');
  const route = useCourseRoute();
  return route && <LinkButton href={hrefOf(route)}>{t('course.return')}</LinkButton>;
}

function InstructorLink() {
  const { t } = useTranslation('class');
  return (
    <div className="class-form class-instructor">
      <p className="class-quiet">{t(isFromClassServer() ? 'join.instructor' : 'join.instructorNotHosted')}</p>
      {!isFromClassServer() && <code>npx cluster-room class</code>}
      <LinkButton href={hrefOf({ screen: 'trainer', classId: null, view: 'desks' })}>
        {t('join.signIn')}
      </LinkButton>
    </div>
  );
}

/** Offers the course's spelling of the name. The answer is that spelling, or null to keep the entered one. */
function NameSuggestion(props: { readonly name: string; readonly onAnswer: (name: string | null) => void }) {
  const { t } = useTranslation('class');
  const { name, onAnswer } = props;
  const accept = useRef<HTMLButtonElement>(null);
  useEffect(() => accept.current?.focus(), []);
  return (
    <div className="app-notice class-form">
      <p role="alert">{t('join.similarName', { name })}</p>
      <ActionButton ref={accept} onPress={() => onAnswer(name)}>
        {t('join.joinAs', { name })}
      </ActionButton>
      <ActionButton onPress={() => onAnswer(null)}>{t('join.keepName')}</ActionButton>
    </div>
  );
}

/** The field for an exam password or a personal code. A trainee who changes their name leaves the code empty. */
function SecretField({ kind, initial }: { readonly kind: SecretKind; readonly initial: string }) {
  const { t } = useTranslation('class');
  return (
    <InputField
      label={t(kind === 'needsCode' ? 'course.code' : 'join.password')}
      autoFocus
      name="password"
      defaultValue={initial}
      autoComplete="off"
      required={kind === 'needsPassword'}
      maxLength={100}
    />
  );
}
