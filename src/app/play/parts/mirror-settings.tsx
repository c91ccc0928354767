import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Disk } from '#domain';
import { rows } from '#domain/selectors';
import type { DeviceSectionProps } from './section-props.ts';

/** Shows the state of each mirrored disk that the array holds, and offers to mirror its own disks. */
export function MirrorSettings(props: DeviceSectionProps) {
  const { t } = useTranslation('room');
  const { world, device } = props;
  const disks = rows(world, 'disk').filter(({ array, mirror }) => [array, mirror?.array].includes(device.id));
  return (
    <section className="parts-section" aria-labelledby="mirror-title">
      <h3 id="mirror-title">{t('parts.mirror.title')}</h3>
      {disks.map((disk) => (
        <MirrorStatus key={disk.id} {...props} disk={disk} />
      ))}
      <MirrorForm {...props} />
    </section>
  );
}

function MirrorStatus({
  world,
  disk: { number, array, mirror },
}: DeviceSectionProps & { readonly disk: Disk }) {
  const { t } = useTranslation('room');
  if (mirror === undefined) return null;
  const [source, target, stale] = [array, mirror.array, mirror.stale ?? array].map(
    (id) => world.entities.device[id]?.name ?? '',
  );
  const problem = mirror.failed === true ? 'failed' : 'stale';
  return mirror.stale === undefined ? (
    <p>{t('parts.mirror.synchronized', { disk: number, source, target })}</p>
  ) : (
    <p className="parts-problem">{t(`parts.mirror.${problem}`, { disk: number, array: stale })}</p>
  );
}

/** The form stays after mirroring starts, so that the keyboard focus is not lost. */
function MirrorForm({ world, device, onSet }: DeviceSectionProps) {
  const { t } = useTranslation('room');
  const id = useId();
  const [chosen, setChosen] = useState<string | null>(null);
  const others = rows(world, 'device').filter((other) => other.canMirror === true && other.id !== device.id);
  const mirror = chosen ?? others[0]?.name;
  if (mirror === undefined) return <p>{t('parts.mirror.noPartner')}</p>;
  if (!rows(world, 'disk').some(({ array }) => array === device.id)) return null;
  return (
    <form
      className="parts-inline"
      onSubmit={(event) => {
        event.preventDefault();
        onSet({ type: 'mirrorArray', array: device.name, mirror });
      }}
    >
      <label htmlFor={id}>{t('parts.mirror.target')}</label>
      <select
        id={id}
        className="app-select"
        value={mirror}
        onChange={(event) => setChosen(event.target.value)}
      >
        {others.map(({ name }) => (
          <option key={name}>{name}</option>
        ))}
      </select>
      <button type="submit" className="app-button">
        {t('parts.mirror.start')}
      </button>
    </form>
  );
}
