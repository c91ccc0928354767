import { type ClusterDescription, completeDescription } from '#levels';

const WIDTH = 280;
const HEIGHT = 120;
const NODE_TOP = 44;
const NODE_HEIGHT = 38;
const SITE_GAP = 36;

/** Returns the centers of `count` items that are `step` apart in the middle of the picture. */
const spread = (count: number, step: number): readonly number[] =>
  Array.from({ length: count }, (_, index) => WIDTH / 2 + (index - (count - 1) / 2) * step);

/** A decorative diagram of a cluster's network, nodes, services and storage, or of empty racks. */
export function TemplatePicture({ description }: { readonly description: ClusterDescription | null }) {
  return (
    <svg className="sandbox-picture" viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      {description === null ? <EmptyRacks /> : <Cluster description={description} />}
    </svg>
  );
}

function Cluster({ description }: { readonly description: ClusterDescription }) {
  const cluster = completeDescription(description);
  const sites = [...new Set(cluster.nodes.map(({ site }) => site))].map((site) =>
    cluster.nodes.filter((node) => node.site === site),
  );
  const nodes = sites.flat();
  const gap = sites.length > 1 ? SITE_GAP : 0;
  const inFirstSite = sites[0]?.length ?? 0;
  const frontEnds = spread(cluster.frontEnds.length, 52);
  const step = Math.min(64, (WIDTH - 16 - gap) / nodes.length);
  const width = step * 0.8;
  const centers = spread(nodes.length, step).map((x, index) => x + (index < inFirstSite ? -gap : gap) / 2);
  const [left = 0, right = 0] = [centers[0], centers.at(-1)];
  const siteBorder = (centers[inFirstSite] ?? 0) - (step + gap) / 2;
  return (
    <>
      <path data-part="network" d={`M16 30H${WIDTH - 16}${centers.map((x) => `M${x} 30v14`).join('')}`} />
      <path data-part="storage" d={`M${left} 92H${right}${centers.map((x) => `M${x} 82v10`).join('')}`} />
      <path data-part="storage" d={`M${WIDTH / 2} 92v8`} />
      <rect data-part="array" x={WIDTH / 2 - 24} y={100} width={48} height={13} rx={3} />
      {gap > 0 && <path data-part="border" d={`M${siteBorder} 8V${HEIGHT - 8}`} />}
      {frontEnds.map((x) => (
        <g key={x}>
          <path data-part="network" d={`M${x} 22v8`} />
          <rect data-part="front-end" x={x - 18} y={7} width={36} height={15} rx={3} />
        </g>
      ))}
      {centers.map((x, index) => (
        <g key={x} transform={`translate(${x - width / 2} ${NODE_TOP})`}>
          <rect data-part="node" width={width} height={NODE_HEIGHT} rx={4} />
          {cluster.services.some(({ preferredOwners: [host] }) => host === nodes[index]?.name) && (
            <rect data-part="evs" x={5} y={12} width={width - 10} height={14} rx={3} />
          )}
        </g>
      ))}
    </>
  );
}

function EmptyRacks() {
  return spread(2, 84).map((x) => (
    <g key={x} transform={`translate(${x - 32} 10)`}>
      <rect data-part="node" width={64} height={100} rx={4} />
      <path data-part="border" d="M8 20h48M8 40h48M8 60h48M8 80h48" />
    </g>
  ));
}
