import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { describeReason } from '#content';
import type { Disk, DiskMirror } from '#domain';
import { rows } from '#domain/selectors';
import { translate } from '#i18n';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { Form } from '../../../shell/controls/form.tsx';
import type { DeviceSectionProps } from './section-props.ts';

/** Shows the state of each mirrored disk that the array holds, and offers to mirror its own disks. */
export function MirrorSettings(props: DeviceSectionProps) {
  const { t } = useTranslation('room');
  const { world, device } = props;
  const disks = rows(world, 'disk').filter(({ array, mirror }) => [array, mirror?.array].includes(device.id));
  return (
    <section className="parts-section" aria-labelledby="mirror-title">
      <h3 id="mirror-title">{t('parts.mirror.title')}</h3>
      {groupByState(disks).map(({ state, numbers }) => (
        <MirrorStatus key={numbers[0]} {...props} state={state} numbers={numbers} />
      ))}
      <MirrorForm {...props} />
    </section>
  );
}

interface MirrorGroup {
  readonly state: DiskMirror & { readonly source: Disk['array'] };
  readonly numbers: readonly number[];
}

/** Groups the mirrored disks that are in the same state, as all disks of an array usually are. */
function groupByState(disks: readonly Disk[]): readonly MirrorGroup[] {
  const groups = new Map<string, MirrorGroup>();
  for (const { array, mirror, number } of disks) {
    if (mirror === undefined) continue;
    const key = [array, mirror.array, mirror.stale, mirror.failed].join();
    groups.set(key, {
      state: { ...mirror, source: array },
      numbers: [...(groups.get(key)?.numbers ?? []), number],
    });
  }
  return [...groups.values()];
}

function MirrorStatus({ world, state, numbers }: DeviceSectionProps & MirrorGroup) {
  const { t } = useTranslation('room');
  const [source, target, array] = [state.source, state.array, state.stale ?? state.source].map(
    (id) => world.entities.device[id]?.name ?? '',
  );
  const disks = numbers.join(', ');
  const problem = state.failed === true ? 'failed' : 'stale';
  return state.stale === undefined ? (
    <p>{t('parts.mirror.synchronized', { disks, source, target })}</p>
  ) : (
    <p className="parts-problem">{t(`parts.mirror.${problem}`, { disks, array })}</p>
  );
}

/** The form stays after mirroring starts, so that the keyboard focus is not lost. */
function MirrorForm({ session, world, device, onSet }: DeviceSectionProps) {
  const { t } = useTranslation('room');
  const [chosen, setChosen] = useState<string | null>(null);
  const others = rows(world, 'device').filter((other) => other.canMirror === true && other.id !== device.id);
  const mirror = chosen ?? others[0]?.name;
  if (mirror === undefined) return <p>{t('parts.mirror.noPartner')}</p>;
  if (!rows(world, 'disk').some(({ array }) => array === device.id)) return null;
  const command = { type: 'mirrorArray', array: device.name, mirror } as const;
  const result = session.query(command);
  return (
    <>
      <Form className="parts-inline" onSubmit={() => onSet(command)}>
        <SelectField
          label={t('parts.mirror.target')}
          isInline
          value={mirror}
          options={others.map(({ name }) => ({ id: name, label: name }))}
          onChange={setChosen}
        />
        <ActionButton type="submit">{t('parts.mirror.start')}</ActionButton>
      </Form>
      {!result.ok && result.reason !== 'mirror.exists' && (
        <p className="parts-reason">{describeReason(result, translate)}</p>
      )}
    </>
  );
}
