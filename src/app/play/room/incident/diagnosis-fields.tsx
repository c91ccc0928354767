import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { describeComponent } from '#content';
import type { CauseKind, Diagnosis, World } from '#domain';
import { isPossibleCause, listIncidentComponents } from '#domain/selectors';
import { translate } from '#i18n';
import { SelectField } from '../../../shell/controls/field.tsx';
import { areaByCause } from './cause-areas.ts';
import { listComponentCauses } from './component-causes.ts';

export const readDiagnosis = (form: FormData): Diagnosis => ({
  component: String(form.get('component')),
  cause: form.get('cause') as CauseKind,
});

/** Reads a form that has one set of fields for each incident. */
export const readDiagnoses = (form: FormData): readonly Diagnosis[] =>
  form.getAll('component').map((component, index) => ({
    component: String(component),
    cause: form.getAll('cause')[index] as CauseKind,
  }));

const ALL_CAUSES = '*';

/** Asks for a component, and then for one of the causes that such a component can have. */
export function DiagnosisFields(props: {
  readonly world: World;
  readonly initial?: Partial<Diagnosis> | undefined;
}) {
  const { t } = useTranslation('incident');
  const { world, initial } = props;
  const [components] = useState(() => listIncidentComponents(world));
  const [component, setComponent] = useState(() =>
    components.find(({ name }) => name === initial?.component),
  );
  const [cause, setCause] = useState<string>(initial?.cause ?? '');
  // A custom level can combine any component with any cause.
  const [showsAll, setShowsAll] = useState(false);
  const usual = component && !showsAll ? listComponentCauses(world, component) : undefined;
  const causes = (Object.keys(areaByCause) as CauseKind[])
    .filter((id) => id === cause || (isPossibleCause(world, id) && (usual?.includes(id) ?? true)))
    .map((id) => ({ id, label: t(`cause.${id}`), group: t(`causeArea.${areaByCause[id]}`) }));
  const placeholder = { id: '', label: t('report.select') };
  return (
    <>
      <SelectField
        label={t('report.component')}
        hint={t('report.componentHint')}
        name="component"
        required
        value={component?.name ?? ''}
        options={[
          placeholder,
          ...components.map(({ name, kind }) => ({
            id: name,
            label: describeComponent(name, translate),
            group: t(`componentKind.${kind}`),
          })),
        ]}
        onChange={(id) => setComponent(components.find(({ name }) => name === id))}
      />
      <SelectField
        label={t('report.cause')}
        name="cause"
        required
        value={cause}
        options={[
          placeholder,
          ...causes,
          ...(usual ? [{ id: ALL_CAUSES, label: t('report.allCauses') }] : []),
        ]}
        onChange={(id) => (id === ALL_CAUSES ? setShowsAll(true) : setCause(id))}
      />
    </>
  );
}
