import { useTranslation } from 'react-i18next';
import { translate } from '#i18n';
import { type Cabling, drawCabling, listPowerFeeds } from '#report';
import { Markup } from './markup.tsx';

/** Draws a lab's hardware and data cables, and lists its power cables. */
export function CablingDiagram({ cabling }: { readonly cabling: Cabling }) {
  const { t } = useTranslation('handout');
  return (
    <figure className="handout-diagram">
      <Markup html={drawCabling(cabling, translate)} />
      <figcaption>
        <p>{t(`diagram.${cabling.view}`)}</p>
        {cabling.view !== 'design' &&
          listPowerFeeds(cabling).map(({ source, outlets }) => (
            <p key={source}>
              <strong>{t('diagram.power', { source })}</strong> {outlets.join(' · ') || t('diagram.unused')}
            </p>
          ))}
      </figcaption>
    </figure>
  );
}
