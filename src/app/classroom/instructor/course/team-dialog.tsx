import { useTranslation } from 'react-i18next';
import { type ActivityUpdate, DEFAULT_WEIGHT, type TeamSize, teamSizes } from '#classroom';
import { CheckboxField } from '../../../shell/controls/choice.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { readNumber } from '../../../shell/controls/form.tsx';
import type { NamedActivity } from '../../trainee/activity-text.ts';
import { ApiFormDialog, type FormOutcome } from '../controls/form-controls.tsx';

export const readTeamSize = (form: FormData): TeamSize | undefined =>
  teamSizes.find((size) => size === readNumber(form, 'teams'));

export function TeamSizeField({
  size,
  isOptional,
}: {
  readonly size: TeamSize;
  readonly isOptional?: boolean;
}) {
  const { t } = useTranslation('teams');
  return (
    <SelectField
      label={t('form.size')}
      hint={t('form.sizeHint')}
      name="teams"
      defaultValue={String(size)}
      options={[
        ...(isOptional ? [{ id: '', label: t('form.none') }] : []),
        ...teamSizes.map((one) => ({ id: String(one), label: t('size', { size: one }) })),
      ]}
    />
  );
}

/** Forms teams for a lab, and starts it. */
export function TeamDialog(props: {
  readonly activity: NamedActivity;
  readonly onStart: (update: ActivityUpdate) => Promise<FormOutcome>;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('teams');
  const { name, settings } = props.activity;
  const start = (form: FormData) => {
    const weight = form.has('isGraded') ? settings.weight || DEFAULT_WEIGHT : 0;
    return props.onStart({ state: 'current', settings: { ...settings, teams: readTeamSize(form), weight } });
  };
  return (
    <ApiFormDialog title={name} submitLabel={t('form.start')} onSubmit={start} onClose={props.onClose}>
      <p className="app-text">{t('form.lead')}</p>
      <TeamSizeField size={settings.teams ?? 3} />
      <CheckboxField name="isGraded" defaultChecked={settings.teams !== undefined && settings.weight !== 0}>
        {t('form.graded')}
      </CheckboxField>
    </ApiFormDialog>
  );
}
