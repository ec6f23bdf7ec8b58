// Written by `python -m docs_site.tracked`. Do not edit the text below.
export const CITATION = "G. Siegemund, V. Turau: PSVR – Self-stabilizing Publish/Subscribe Communication for Ad-hoc Networks. SSS 2016, LNCS 10083, pages 346–351, doi:10.1007/978-3-319-49259-9_27. Ringcast's section and figure numbers refer to the long version, arXiv:1609.06841."
