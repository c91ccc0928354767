import { useTranslation } from 'react-i18next';
import { hrefOf } from '../../../platform/routes/route.ts';
import { LinkButton } from '../../../shell/controls/button.tsx';
import { NewExamSessionForm } from '../exam/new-exam-session-form.tsx';
import { NewClassForm } from './new-class-form.tsx';

/** Creates a class or an exam session that is not part of a course. */
export function NewStandalonePage({ kind }: { readonly kind: 'class' | 'exam' }) {
  const { t } = useTranslation(['courses', 'class']);
  return (
    <div className="app-screen">
      <main className="app-page trainer" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <h1>{t(`standalone.${kind}`)}</h1>
          <LinkButton size="small" href={hrefOf({ screen: 'trainer', classId: null, view: 'desks' })}>
            {t('class:desk.back')}
          </LinkButton>
        </header>
        {kind === 'class' ? <NewClassForm /> : <NewExamSessionForm />}
      </main>
    </div>
  );
}
