import { sweepPage } from '../state/sweepPage.svelte'
import { api } from '../wire/api'
import { asSweep } from './document'
import { draft } from './draft.svelte'

/** Opens the sweep form with a copy of a built-in example. */
export async function openExample(name: string): Promise<void> {
  draft.copyDocument(asSweep(await api.example(name)))
  sweepPage.open(null)
}
