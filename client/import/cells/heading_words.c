#include "client/import/cells/heading_words.h"

#include <stddef.h>

const struct heading_words heading_words[] = {
    {HEADING_OFFERS | HEADING_BOOKINGS, MEANING_PROVIDER,
        "provider hotel restaurant hotelname restaurantname property propertyname namahotel"},
    {HEADING_OFFERS | HEADING_BOOKINGS, MEANING_CURRENCY,
        "currency currencycode wahrung devise monnaie moneda divisa valuta moeda waluta mena penznem νομισμα "
        "валюта"},
    {HEADING_OFFERS | HEADING_BOOKINGS, MEANING_STATE,
        "state status statut etat estado stato stan staat reservationstatus bookingstatus buchungsstatus"},
    {HEADING_OFFERS, MEANING_NAME,
        "offer name item items dish dishes product what title itemname dishname productname foodname food "
        "fooditem menuitem meal menu menuname drink article artikel artikelname bezeichnung gericht speise "
        "produkt titel nom plat produit intitule designation libelle nombre plato platillo producto articulo "
        "titulo nome piatto prodotto articolo pietanza prato produto naam gerecht nazwa danie potrawa nazev jidlo "
        "nazov namn ratt navn ret nimi nev megnevezes etel nume denumire preparat ad adi isim urun urunadi yemek "
        "naziv ime jelo ονομα ονομασια πιατο προιον название наименование блюдо назва име nama namamenu ten "
        "tenmon roomname zimmername pizza "
        "label judul foodtitle namamakanan namaproduk namabarang tensanpham monan nomeitem nomeproduto lanche sabor "
        "nombreproducto comida menuitems 名称 名稱 菜名 品名 商品名 商品名称 菜品 菜品名称 品項 餐點 名前 料理名 "
        "メニュー メニュー名 메뉴 메뉴명 이름 상품명 "
        "ชอ ชอเมน เมน รายการ الاسم اسم الصنف שם नम товар"},
    {HEADING_OFFERS, MEANING_PRICE,
        "price unitprice rate dailyrate pricepernight nightlyrate ratepernight nightlyprice rackrate cost "
        "costpernight amount sellingprice saleprice tariff preis einzelpreis verkaufspreis vk betrag prix "
        "prixunitaire tarif precio pvp importe tarifa prezzo tariffa costo preco valor diaria prijs tarief cena "
        "cenazanoc cenazadobe cijena pris hinta ar pret fiyat fiyati ucret τιμη цена ціна стоимость harga gia "
        "roomonly bedonly grossprice prize nurubernachtung ohnefruhstuck soloalojamiento solopernottamento logies "
        "mrp rent tarifanoche precionoche valordiaria preciounitario precounitario precovenda precioventa "
        "hargajual dongia giaban giatien giaphong ara kaina cijene qiymet 价格 價格 单价 單價 售价 售價 房价 房價 価格 "
        "値段 料金 金額 "
        "가격 단가 ราคา السعر سعر מחיר कमत मलय"},
    {HEADING_OFFERS, MEANING_PRICE_UNIT,
        "priceunit priceper unit per uom einheit unite unidad unita unidade eenheid jednostka"},
    {HEADING_OFFERS, MEANING_PRICE_MINOR,
        "priceminor pricecents priceincents pricepence "
        "priceinpence pricepaisa pricepaise preiscent preisincent prixcentimes preciocentavos precocentavos"},
    {HEADING_OFFERS, MEANING_DESCRIPTION,
        "description descriptions desc details ingredients beschreibung zutaten descripcion ingredientes "
        "descrizione ingredienti descricao omschrijving beschrijving opis skladniki popis beskrivning beskrivelse "
        "kuvaus leiras descriere aciklama περιγραφη описание состав deskripsi keterangan mota "
        "body bodyhtml ingredient composition ingredienti ingredienser icerik icindekiler 描述 说明 說明 简介 説明 "
        "설명 "
        "รายละเอยด "
        "الوصف תיאור опис"},
    {HEADING_OFFERS, MEANING_UNITS,
        "units rooms numberofrooms noofrooms numrooms roomcount totalrooms roomsavailable availablerooms "
        "totalunits inventory anzahlzimmer zimmeranzahl chambres nombredechambres habitaciones "
        "numerodehabitaciones camere numerocamere quartos kamers aantalkamers pokoje liczbapokoi jumlahkamar "
        "roomquantity roomqty quantityofrooms availableunits unitsavailable totalcount"},
    {HEADING_OFFERS, MEANING_PEOPLE,
        "people persons guests sleeps covers pax occupancy maxoccupancy maximumoccupancy maxguests maxpersons "
        "maxpeople maxadults adults numberofguests guestcapacity personen maxpersonen belegung maxbelegung gaste "
        "personnes personas huespedes persone ospiti pessoas hospedes osoby liczbaosob osob szemely persoane "
        "personer ατομα гостеи "
        "maxguest maxperson maxpax maxoccupants occupants capacitypersons personcapacity maxcapacity "
        "maximumcapacity maximumguests maxpersonas capacidadmaxima capacidadpersonas accommodates songuoi 人数 "
        "定員 인원"},
    {HEADING_OFFERS, MEANING_ROOM,
        "roomnumber roomnumbers roomno roomnr roomnum unitnumber zimmernummer zimmernr numerodechambre nochambre "
        "numerodehabitacion numerocamera numerodoquarto kamernummer numerpokoju nrpokoju cislopokoje rumsnummer "
        "szobaszam odano nomorkamar nokamar sophong "
        "numerohabitacion nrohabitacion numhabitacion nohabitacion numeroquarto numerochambre numchambre "
        "numerostanza odanumarasi номеркомнаты 房号 房號 房间号 部屋番号 객실번호 เลขหอง"},
    {HEADING_OFFERS, MEANING_AREA, "floor area etage stockwerk planta piso piano andar verdieping pietro patro lantai"},
    {HEADING_OFFERS, MEANING_RATE_PLAN, "bb hb fb hp vp uf"},
    {HEADING_OFFERS, MEANING_SECTION,
        "section menusection course category categories categoryname group heading kategorie rubrik gruppe "
        "warengruppe gang categorie rubrique famille categoria seccion grupo sezione portata seccao kategoria "
        "dzial kategori luokka kategorija κατηγορια категория раздел категорія danhmuc "
        "cat foodtype dishtype itemtype producttype menutype mealtype kategorisi nhom 分类 分類 类别 類別 カテコリ "
        "カテコリー "
        "카테고리 분류 หมวด หมวดหม القسم الفية التصنيف קטגוריה"},
    {HEADING_OFFERS, MEANING_POSITION, "position sortorder displayorder reihenfolge"},
    {HEADING_OFFERS, MEANING_STOCK,
        "stock instock left stockquantity quantityinstock portionsleft bestand lagerbestand vorrat existencias "
        "scorte giacenza estoque voorraad zapas lager stoc stok αποθεμα остаток "
        "stockqty stocklevel stockcount qtyinstock currentstock currentquantity availablequantity "
        "quantityavailable availableqty tonkho 库存 庫存 在庫 재고"},
    {HEADING_OFFERS, MEANING_DAILY_STOCK, "dailystock perday portionsaday portionsperday"},
    {HEADING_OFFERS, MEANING_ALLERGENS,
        "allergens allergen allergies allergeninfo allergene allergenes alergenos allergeni alergenios allergenen "
        "alergeny allergener alergeni αλλεργιογονα аллергены"},
    {HEADING_OFFERS, MEANING_OPTIONS, "options choices"},
    {HEADING_OFFERS, MEANING_SIZE,
        "size variant variation portion grosse variante taille tamano formato dimensione tamanho maat rozmiar "
        "velikost storlek μεγεθοσ размер "
        "contenance fullmenge portionsgrosse porcja porce kiszereles annoskoko storrelse "
        "sizes variationname variantname sizename option1value portionsize servingsize ukuran boyut 规格 規格 サイス "
        "ขนาด"},
    {HEADING_OFFERS, MEANING_SIZE_PRICE, "s m l xl xxl"},
    {HEADING_OFFERS, MEANING_VAT,
        "vat vatrate tax taxrate gst mwst mwstsatz ust steuer steuersatz mehrwertsteuer tva tauxtva tauxdetva iva "
        "btw moms mva alv dph afa kdv pdv stawkavat φπα ндс"},
    {HEADING_OFFERS, MEANING_FROM,
        "from first openfrom firstdate availablefrom validfrom startdate von ab gultigab du desde dal vanaf od "
        "fran fra"},
    {HEADING_OFFERS, MEANING_TO,
        "to until last openuntil lastdate availableto availableuntil validto validuntil enddate bis gultigbis au "
        "hasta al ate tot do till til"},
    {HEADING_OFFERS, MEANING_PRICES, "prices otherprices seasons"},
    {HEADING_OFFERS, MEANING_AT_LEAST,
        "atleast minnights minimumnights minimumstay minstay mindestaufenthalt sejourminimum estanciaminima "
        "soggiornominimo"},
    {HEADING_OFFERS, MEANING_CANCEL_BEFORE, "cancelbefore freecancellationdays cancellationdays"},
    {HEADING_OFFERS, MEANING_CANCEL_FEE, "cancelfee cancellationfee latecancellationfee stornogebuhr"},
    {HEADING_OFFERS, MEANING_KIND, "kind"},
    {HEADING_OFFERS, MEANING_BY, "by bookedby bucketkind"},
    {HEADING_OFFERS, MEANING_STATE,
        "available isavailable availability active isactive verfugbar aktiv disponible disponibile disponivel "
        "beschikbaar enabled isenabled visible isvisible published onsale isinstock availableforsale "
        "availabilitystatus disponibilidad disponibilidade disponibilite activo ativo attivo actif aktif dostepny "
        "tersedia"},
    {HEADING_OFFERS, MEANING_PAUSED,
        "paused soldout issoldout outofstock unavailable archived isarchived hidden ishidden disabled inactive deleted "
        "isdeleted ausverkauft agotado esgotado esaurito epuise"},
    {HEADING_OFFERS, MEANING_OPEN_CAPACITY,
        "capacity seats beds places kapazitat platze sitzplatze betten capacite capacidad plazas "
        "capacita posti postiletto capacidade lugares capaciteit pojemnosc miejsca kapacita kapacitet kapasite "
        "kapasitas χωρητικοτητα вместимость succhua"},
    {HEADING_OFFERS, MEANING_OPEN_NUMBER, "number no nr num nummer numero numer cislo nomor nro sno srno slno номер"},
    {HEADING_OFFERS, MEANING_OPEN_QUANTITY,
        "quantity qty count anzahl menge quantite cantidad quantita quantidade aantal ilosc liczba pocet antal "
        "cantitate adet ποσοτητα количество jumlah soluong"},
    {HEADING_OFFERS | HEADING_BOOKINGS, MEANING_OPEN_ROOM,
        "room zimmer chambre habitacion camera stanza quarto kamer pokoj rum varelse huone szoba oda δωματιο "
        "kamar phong"},
    {HEADING_OFFERS, MEANING_OPEN_TYPE,
        "type typename roomtype roomtypename roomcategory roomclass accommodation accommodationtype typ art "
        "zimmertyp zimmerart zimmerkategorie typedechambre tipo tipodehabitacion tipologia tipocamera "
        "tipodequarto soort kamertype rodzaj typpokoju rodzajpokoju typpokoje rumstyp szobatipus tip odatipi "
        "τυποσ τυποσδωματιου тип типномера tipe tipekamar jenis jeniskamar loai loaiphong "
        "class tipohabitacion tipoquarto typechambre 房型 房间类型 部屋タイフ ประเภท ประเภทหอง"},
    {HEADING_BOOKINGS, MEANING_OFFER,
        "offer what listing listingname type roomtype reservedroomtype roomcategory category unittype "
        "accommodation accommodationtype apartment zimmertyp zimmerart kategorie zimmerkategorie unterkunft "
        "inserat typedechambre categorie hebergement logement annonce tipo tipodehabitacion alojamiento anuncio "
        "tipologia tipocamera alloggio tipodequarto kamertype typpokoju"},
    {HEADING_BOOKINGS, MEANING_ROOM,
        "roomnumber roomno roomnr unit table tableno tablenumber zimmernummer zimmernr tisch numerodechambre "
        "numerodehabitacion mesa numerocamera tavolo kamernummer nrpokoju"},
    {HEADING_BOOKINGS, MEANING_GUEST,
        "guest guestname guestnames name fullname customer customername client lastname surname familyname gast "
        "gastname kunde nachname nom nomduclient nombre huesped cliente apellido apellidos nome ospite cognome "
        "hospede naam achternaam gosc nazwisko imieinazwisko jmeno namn navn ονομα гость gastename gastenamen"},
    {HEADING_BOOKINGS, MEANING_BOOKER, "booker bookername bookedby gebuchtvon reservepar reservadopor prenotatoda"},
    {HEADING_BOOKINGS, MEANING_FIRST_NAME, "firstname givenname forename vorname prenom voornaam imie fornamn fornavn"},
    {HEADING_BOOKINGS, MEANING_EMAIL, "email mail emailaddress emailadresse courriel correo correoelectronico"},
    {HEADING_BOOKINGS, MEANING_TELEPHONE,
        "telephone phone phonenumber telephonenumber tel mobile telefon telefonnummer handy portable telefono "
        "movil cellulare telefone telefoon"},
    {HEADING_BOOKINGS, MEANING_ARRIVAL,
        "arrival arrivaldate arrive arrives checkin checkindate start startdate from datefrom date anreise "
        "anreisedatum ankunft von datum arrivee datedarrivee du llegada entrada desde fecha arrivo dal data "
        "chegada aankomst van przyjazd od prijezd ankomst erkezes sosire αφιξη заезд "
        "firstnight erstenacht premierenuit primeranoche primanotte startdatum dataprzyjazdu datumprijezdu"},
    {HEADING_BOOKINGS, MEANING_TIME, "time starttime arrivaltime uhrzeit zeit heure hora ora tijd godzina"},
    {HEADING_BOOKINGS, MEANING_DEPARTURE,
        "departure departuredate depart departs checkout checkoutdate end enddate to dateto until abreise "
        "abreisedatum bis datededepart au salida hasta partenza al saida partida vertrek tot wyjazd do odjezd "
        "avresa afrejse tavozas plecare αναχωρηση выезд enddatum datawyjazdu datumodjezdu"},
    {HEADING_BOOKINGS, MEANING_LAST_NIGHT,
        "lastnight letztenacht dernierenuit ultimanoche ultimanotte ultimanoite laatstenacht ostatnianoc"},
    {HEADING_BOOKINGS, MEANING_NIGHTS,
        "nights numberofnights noofnights length lengthofstay los durationnights nachte anzahlnachte "
        "ubernachtungen nuits nuitees noches notti noites nachten noce liczbanocy noci natter"},
    {HEADING_BOOKINGS, MEANING_MINUTES, "minutes durationminutes minuten minutos minuti"},
    {HEADING_BOOKINGS, MEANING_UNITS,
        "units rooms numberofrooms noofrooms quantity anzahlzimmer chambres habitaciones camere quartos kamers"},
    {HEADING_BOOKINGS, MEANING_PEOPLE,
        "people persons guests numberofguests noofguests pax partysize covers personen gaste personnes personas "
        "huespedes persone ospiti pessoas osoby liczbaosob liczbagosci"},
    {HEADING_BOOKINGS, MEANING_ADULTS,
        "adults numberofadults noofadults erwachsene adultes adultos adulti volwassenen dorosli vuxna voksne"},
    {HEADING_BOOKINGS, MEANING_CHILDREN,
        "children numberofchildren noofchildren kids kinder enfants ninos bambini criancas kinderen dzieci barn "
        "born"},
    {HEADING_BOOKINGS, MEANING_TOTAL,
        "total totalprice totalamount grandtotal amount earnings grossearnings revenue gesamt gesamtpreis "
        "gesamtbetrag summe betrag einkunfte montant montanttotal prixtotal revenus importe importetotal "
        "preciototal totale importo prezzototale valortotal totaal totaalprijs bedrag razem suma kwota celkem "
        "totalt wartosc wartoscrezerwacji bruttoeinkunfte"},
    {HEADING_BOOKINGS, MEANING_NIGHTLY_PRICE,
        "dailyrate nightlyrate nightlyprice pricepernight ratepernight pernight adr preispronacht prixparnuit "
        "preciopornoche prezzopernotte prezzoanotte diaria prijspernacht cenazanoc"},
    {HEADING_BOOKINGS, MEANING_OPEN_PRICE,
        "price rate roomrate agreedprice preis prix tarif precio tarifa prezzo tariffa preco valor prijs cena "
        "pris"},
    {HEADING_BOOKINGS, MEANING_PAID,
        "paid amountpaid paidamount alreadypaid prepaid prepayment deposit depositpaid bezahlt bereitsbezahlt "
        "gezahlt anzahlung angezahlt paye dejapaye acompte arrhes pagado anticipo pagato acconto caparra pago "
        "betaald aanbetaling zaplacono zaliczka betalt"},
    {HEADING_BOOKINGS, MEANING_BALANCE,
        "balance balancedue outstanding amountdue offen restbetrag solde resteapayer saldo pendiente openstaand "
        "dozaplaty"},
    {HEADING_BOOKINGS, MEANING_PAYMENT_STATE,
        "paymentstatus paymentstate paidstatus zahlungsstatus zahlstatus statutdupaiement statutdepaiement "
        "estadodelpago estadodepago statodelpagamento statopagamento estadodopagamento betaalstatus statusplatnosci"},
    {HEADING_BOOKINGS, MEANING_ROW_TYPE, "rowtype transactiontype"},
    {HEADING_BOOKINGS, MEANING_REFERENCE,
        "reference ref id number no nr code confirmation confirmationcode confirmationnumber booknumber "
        "buchungsnummer buchungsnr reservierungsnummer bestatigungscode numerodereservation codedeconfirmation "
        "referencia localizador numerodereserva codigodeconfirmacion riferimento numeroprenotazione "
        "reserveringsnummer numerrezerwacji"},
    {HEADING_BOOKINGS, MEANING_NOTE,
        "note notes remark remarks comment comments specialrequests notiz bemerkung bemerkungen kommentar "
        "remarque remarques commentaire nota notas observaciones observacoes opmerking opmerkingen uwagi"},
    {0, MEANING_IGNORE, NULL},
};

const char heading_size_words[] =
    "small medium regular large big family half full glass bottle pint single double klein kleine mittel "
    "normal gross grosse familie glas flasche petit petite moyen moyenne grand grande verre bouteille pequeno "
    "pequena mediano mediana familiar media racion tapa copa botella piccola piccolo maxi bicchiere bottiglia "
    "medio groot mala maly srednia duza duzy liten stor lille μικρη μεγαλη "
    "hot iced quarter jumbo tall venti pitcher carafe chico chica broto kucuk orta buyuk kecil besar";

const char heading_board_words[] =
    "breakfast board inclusive refundable fruhstuck halbpension vollpension dejeuner pension desayuno "
    "colazione pensione almoco ontbijt sniadanie sniadaniem";
