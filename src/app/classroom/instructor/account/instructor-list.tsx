import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { type ApiCall, accountRoutes, type InstructorCredentials, type InstructorRecord } from '#api';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { ConfirmDialog } from '../../../shell/controls/dialog.tsx';
import { RowButton } from '../../trainee/activity-item.tsx';
import { ApiFormDialog, NameField } from '../controls/form-controls.tsx';
import { useChanges, useInstructorQuery } from '../data/instructor-api.ts';

type Pending = { readonly action: 'reset' | 'remove' } & InstructorRecord;

/** Lets the administrator add and remove instructor accounts and reset their passwords. */
export function InstructorList() {
  const { t } = useTranslation('courses');
  const { data, problem, refresh } = useInstructorQuery(accountRoutes.list());
  const [send, failure] = useChanges(refresh);
  const [dialog, setDialog] = useState<Pending | 'add' | null>(null);
  const [credentials, setCredentials] = useState<InstructorCredentials | null>(null);
  const issuePassword = async (call: ApiCall<InstructorCredentials>) => {
    const response = await send(call);
    setCredentials(response.ok ? response.value : null);
    return response;
  };
  const perform = ({ action, id }: Pending) => {
    setDialog(null);
    setCredentials(null);
    void (action === 'reset'
      ? issuePassword(accountRoutes.resetPassword({ id }))
      : send(accountRoutes.remove({ id })));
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
          onSubmit={(form) =>
            issuePassword(accountRoutes.create({ body: { name: String(form.get('name')) } }))
          }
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
