import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { z } from 'zod/mini';
import { ApiErrorNotice } from '../../platform/api/api-error-notice.tsx';
import { validateResponse } from '../../platform/api/use-api-query.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { ConfirmDialog } from '../../shell/controls/dialog.tsx';
import { RowButton } from '../trainee/activity-item.tsx';
import { ApiFormDialog, NameField } from './form-controls.tsx';
import { useChanges, useInstructorQuery } from './instructor-api.ts';

const instructorSchema = z.object({ id: z.string(), name: z.string() });
const credentialsSchema = z.extend(instructorSchema, { password: z.string() });
const listSchema = z.object({ instructors: z.array(instructorSchema) });

type Pending = { readonly action: 'reset' | 'remove' } & z.infer<typeof instructorSchema>;

/** Lets the administrator add and remove instructor accounts and reset their passwords. */
export function InstructorList() {
  const { t } = useTranslation('courses');
  const { data, problem, refresh } = useInstructorQuery('instructors', listSchema);
  const [send, failure] = useChanges(refresh);
  const [dialog, setDialog] = useState<Pending | 'add' | null>(null);
  const [credentials, setCredentials] = useState<z.infer<typeof credentialsSchema> | null>(null);
  const issuePassword = async (path: string, body: object) => {
    const response = validateResponse(await send('POST', path, body), credentialsSchema);
    setCredentials(response.ok ? response.value : null);
    return response;
  };
  const perform = ({ action, id }: Pending) => {
    setDialog(null);
    setCredentials(null);
    void (action === 'reset'
      ? issuePassword(`instructors/${id}/password`, {})
      : send('DELETE', `instructors/${id}`));
  };
  return (
    <section className="class-form instructor-list" aria-labelledby="instructors">
      <h2 id="instructors">{t('accounts.title')}</h2>
      <p className="class-quiet">
        {data === undefined && problem === null ? t('loading') : t('accounts.about')}
      </p>
      <ApiErrorNotice problem={problem ?? (dialog === null ? failure : null)} />
      <ul className="class-list">
        {data?.instructors.map((one) => (
          <InstructorItem key={one.id} name={one.name} onAction={(action) => setDialog({ ...one, action })} />
        ))}
      </ul>
      <div role="status">
        {credentials !== null && (
          <p className="app-notice">
            <span>
              {t('accounts.issued', { name: credentials.name })} <code>{credentials.password}</code>
            </span>
          </p>
        )}
      </div>
      <ActionButton size="small" onPress={() => setDialog('add')}>
        {t('accounts.add')}
      </ActionButton>
      {dialog === 'add' && (
        <ApiFormDialog
          title={t('accounts.add')}
          submitLabel={t('accounts.add')}
          onSubmit={(form) => issuePassword('instructors', { name: form.get('name') })}
          onClose={() => setDialog(null)}
        >
          <NameField label={t('accounts.userName')} name="name" autoComplete="off" />
        </ApiFormDialog>
      )}
      {dialog !== null && dialog !== 'add' && (
        <ConfirmDialog
          title={t(`accounts.${dialog.action}Title`, { name: dialog.name })}
          body={t(`accounts.${dialog.action}Body`)}
          confirm={t(`accounts.${dialog.action}`)}
          onConfirm={() => perform(dialog)}
          onCancel={() => setDialog(null)}
        />
      )}
    </section>
  );
}

function InstructorItem({
  name,
  onAction,
}: {
  readonly name: string;
  readonly onAction: (action: Pending['action']) => void;
}) {
  const { t } = useTranslation('courses');
  return (
    <Card as="li">
      <strong>{name}</strong>
      <div className="app-row">
        <RowButton label={t('accounts.reset')} subject={name} onClick={() => onAction('reset')} />
        <RowButton
          label={t('accounts.remove')}
          subject={name}
          kind="quiet"
          onClick={() => onAction('remove')}
        />
      </div>
    </Card>
  );
}
