/** Fetches the options that the server offers for each section of the set-up panel. */
import { radioModels } from '../run/radios'
import { api } from '../wire/api'
import type { CatalogueEntry, Gallery, GalleryCard, Protocol } from '../wire/messages.gen'
import { fieldsOf, resolve, variants } from '../wire/schema'
import type { Schema, SchemaField, Variant } from '../wire/schema'
import { generatorsOf } from './network/generators'
import type { Generator } from './network/generators'

export interface Offers {
  protocols: readonly Protocol[]
  /** Radio models. */
  models: readonly Variant[]
  networks: readonly CatalogueEntry[]
  generators: readonly Generator[]
  traffic: readonly SchemaField[]
  /** The warm-up and the duration. */
  times: readonly SchemaField[]
  mobilities: readonly Variant[]
  /** The cards of the built-in protocols, for their pictures. */
  cards: readonly GalleryCard[]
}

export const offersOf = (
  protocols: Protocol[],
  networks: CatalogueEntry[],
  schema: Schema,
  gallery?: Gallery,
): Offers => ({
  protocols,
  networks,
  models: radioModels(schema),
  generators: generatorsOf(schema),
  traffic: fieldsOf(resolve(schema, 'Workload')),
  times: ['warmup_s', 'duration_s'].flatMap((time) => fieldsOf(schema).filter(({ name }) => name === time)),
  mobilities: variants(schema, schema.properties?.['mobility']),
  cards: gallery?.protocols ?? [],
})

/** Fetches the protocols, networks, schema and gallery. Raises ApiError. */
export const loadOffers = async (): Promise<Offers> =>
  offersOf(...(await Promise.all([api.protocols(), api.networks(), api.schema('scenario'), api.gallery()])))
